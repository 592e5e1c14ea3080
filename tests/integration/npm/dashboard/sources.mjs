// The dashboard's own modules, for tests. STATUSHIVE_SOURCE_DIR says where the repository is.
import {createRequire} from 'node:module';
import path from 'node:path';

export const repository = process.env.STATUSHIVE_SOURCE_DIR;
export const sources = path.join(repository, 'rest/dashboard');
export const packages = path.join(repository, 'build/npm-dashboard/node_modules');

/// As a browser in that language would run it.
export async function load(module, language = 'en') {
  const browser = `const navigator = {languages: ['${language}']}, document = {documentElement: {dataset: {}}},
                         localStorage = {getItem() {}, removeItem() {}};`;
  const {outputFiles: [{text}]} = createRequire(`${packages}/`)('esbuild').buildSync({
    entryPoints: [path.join(sources, module)], nodePaths: [packages], bundle: true, format: 'esm', write: false,
    banner: {js: browser},
  });
  return import(`data:text/javascript,${encodeURIComponent(text)}`);
}
