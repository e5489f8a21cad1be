// Entry point of each bundled program: checks the Node version, and turns on Node's compile cache, which only covers
// files that are loaded later. Up to the version check, this file must work in every version of Node.

/** Defined by the bundler. */
declare const PROGRAM_FILE: string;
declare const OLDEST_NODE: number;
declare const TOO_OLD: string;

if (Number.parseInt(process.versions.node, 10) < OLDEST_NODE) {
  process.stderr.write(TOO_OLD.replace('%s', process.versions.node));
  process.exitCode = 2;
} else {
  require('node:module').enableCompileCache();
  require(PROGRAM_FILE);
}
