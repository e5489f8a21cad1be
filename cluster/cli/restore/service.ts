/** A node that crashes has no process between two restarts, but is not stopped. */
import { spawnSync } from 'node:child_process';
import { realpath } from 'node:fs/promises';
import { StartError } from '../../errors.ts';
import { unitOf } from '../config/unit.ts';
import { findDataRoot } from '../data/root.ts';

const resolveLinks = (path: string): Promise<string> => realpath(path).catch(() => path);

/** Rejects if systemd runs a node on this data directory, or is about to. */
export async function requireServiceStopped(path: string): Promise<void> {
  const words = ['show', 'engram', '-p', 'ActiveState,ExecStart'];
  const shown = spawnSync('systemctl', words, { encoding: 'utf8', timeout: 30_000 }).stdout ?? '';
  const state = /^ActiveState=(\w+)/m.exec(shown)?.[1];
  if (state === undefined || state === 'inactive' || state === 'failed') return;
  const config = / --config[ =](\S+)/.exec(shown)?.[1] ?? null;
  const used = await findDataRoot(config, (await unitOf(config))?.env ?? {});
  if ((await resolveLinks(used)) !== (await resolveLinks(path))) return;
  throw new StartError(
    `The service that uses \`${path}\` is ${state}, expected it to be stopped.`,
    {
      hint: 'run `systemctl stop engram` on all nodes',
    },
  );
}
