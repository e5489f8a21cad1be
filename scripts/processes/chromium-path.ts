import { findProgram } from './find-program.ts';

/** The browser of the tests: the one that CHROMIUM_PATH names, or one on the PATH. It may not exist. */
export const chromiumPath =
  process.env['CHROMIUM_PATH'] ??
  findProgram('chromium') ??
  findProgram('google-chrome') ??
  '/usr/bin/chromium';

/** The same engine without the browser's own interface, which costs more CPU time than most pages do. */
export const lightChromiumPath =
  process.env['CHROMIUM_PATH'] ?? findProgram('chromium-headless-shell') ?? chromiumPath;
