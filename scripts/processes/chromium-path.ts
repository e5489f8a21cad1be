import { findProgram } from './find-program.ts';

/** The browser of the tests: the one that CHROMIUM_PATH names, or one on the PATH. It may not exist. */
export const chromiumPath =
  process.env['CHROMIUM_PATH'] ??
  findProgram('chromium') ??
  findProgram('google-chrome') ??
  '/usr/bin/chromium';
