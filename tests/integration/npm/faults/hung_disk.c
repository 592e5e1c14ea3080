// Preloaded into a node: while the file named by HUNG_DISK_FILE exists, every sync waits, as on a stalled volume.
#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static void wait_for_disk(void) {
  const char* file = getenv("HUNG_DISK_FILE");
  while (file != NULL && access(file, F_OK) == 0) usleep(50000);
}

int fsync(int fd) {
  wait_for_disk();
  return (int)syscall(SYS_fsync, fd);
}

int fdatasync(int fd) {
  wait_for_disk();
  return (int)syscall(SYS_fdatasync, fd);
}
