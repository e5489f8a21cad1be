// Entry point of each bundled program: checks the Node version, and turns on Node's compile cache, which only covers
// files that are loaded later. Up to the version check, this file must work in every version of Node.

/** Defined by the bundler. */
declare const PROGRAM_FILE: string;
declare const OLDEST_NODE: string;
declare const TOO_OLD: string;

if (isOlder(process.versions.node, OLDEST_NODE)) {
  process.stderr.write(TOO_OLD.replace('%s', process.versions.node));
  process.exitCode = 2;
} else {
  // Node 20 has no compile cache.
  require('node:module').enableCompileCache?.();
  require(PROGRAM_FILE);
}

/** `localeCompare` would load the data of ICU at every start. */
function isOlder(version: string, oldest: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const [oldestMajor = 0, oldestMinor = 0] = oldest.split('.').map(Number);
  return major < oldestMajor || (major === oldestMajor && minor < oldestMinor);
}
