// RocksDB's table files in a data directory.
import fs from 'node:fs';
import path from 'node:path';

export function tablesIn(folder) {
  return fs.readdirSync(folder, {withFileTypes: true}).flatMap((entry) => {
    const inner = path.join(folder, entry.name);
    if (entry.isDirectory()) return tablesIn(inner);
    return entry.name.endsWith('.sst') ? [inner] : [];
  });
}

/// A table ends with four bytes of format version and an eight-byte magic number (RocksDB, table/format.cc).
export const formatOf = (table) => fs.readFileSync(table).subarray(-12).readUInt32LE();
