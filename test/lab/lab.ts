// Starts `runbook-lab` with a folder of its own for labs.
import { homedir, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';

export const program = resolve(import.meta.dirname, '../../lab/bin/runbook-lab');

export const labEnv = {
  // Each test file has another temporary folder.
  get RUNBOOK_LAB_HOME() {
    return join(tmpdir(), "it's labs");
  },
  // The set-up has built the Debian layer there.
  RUNBOOK_LAB_CACHE: join(
    process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'),
    'engram-ops/machines',
  ),
};

export const lab = (...args: string[]) =>
  execa(program, args, { env: labEnv, reject: false, stdin: 'ignore' });
