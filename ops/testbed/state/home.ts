// The folder with the state of all clusters, one subfolder each (ENGRAM_OPS_HOME).
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { longestSocketPath } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import { asFailure } from './lab-failure.ts';
import { clusters } from './record.ts';

/** Leaves room for a cluster's name and its socket, which curl reaches by its whole path. */
const longestHome = longestSocketPath - '/'.length - 30 - '/control.sock'.length;

/** ENGRAM_OPS_HOME, or by default `engram-ops-UID` in the folder for temporary files. */
export function homeFolder(environment: NodeJS.ProcessEnv = process.env): string {
  const chosen = environment['ENGRAM_OPS_HOME'];
  const folder = chosen
    ? resolve(chosen)
    : join(tmpdir(), `engram-ops-${process.getuid?.() ?? 'user'}`);
  if (Buffer.byteLength(folder) <= longestHome) return folder;
  throw new Failure(
    'usage',
    `The path of the state folder \`${folder}\` is too long for a unix socket: at most ${longestHome} bytes`,
    { hint: 'set ENGRAM_OPS_HOME to a shorter path' },
  );
}

/** Creates the folder if necessary. */
export function createHome(): string {
  try {
    return clusters.createHome(homeFolder());
  } catch (error) {
    throw asFailure(error);
  }
}
