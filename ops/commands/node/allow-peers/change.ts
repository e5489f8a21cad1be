// Adds exceptions to a host's firewall, and keeps on the host what is needed to remove them again.

import * as shlex from 'shlex';
import * as z from 'zod';
import { type Block, type Edited, type EditOptions, revertLines } from '../../../../host/index.ts';
import { Failure, Refusal } from '../../../cli/failure.ts';
import {
  editHostFile,
  type Host,
  keptFolder,
  readHostFile,
  replaceHostFile,
  requireSuccess,
  revertHostFile,
  runOnHost,
} from '../../../client/host-file.ts';
import { type FirewallPlan, saveLines } from './plan.ts';

export type Changed = Omit<Edited, 'changed'> & {
  readonly exceptions: readonly string[];
  readonly file: string | null;
};

export const unchanged: Changed = { exceptions: [], file: null, diff: [], warnings: [] };

const recordPath = `${keptFolder}/firewall.json`;
const subject = 'firewall';
const dayMs = 86_400_000;
const recordSchema = z.object({
  format: z.literal(1),
  changes: z.array(
    z.object({
      at: z.string(),
      file: z.string().nullable(),
      add: z.array(z.string()),
      remove: z.array(z.string()),
    }),
  ),
});

async function openRecord(host: Host) {
  const { bytes } = await readHostFile(host, recordPath);
  const save = (changes: z.output<typeof recordSchema>['changes']) =>
    replaceHostFile(host, recordPath, bytes, Buffer.from(JSON.stringify({ format: 1, changes })));
  try {
    return { save, changes: bytes ? recordSchema.parse(JSON.parse(String(bytes))).changes : [] };
  } catch {
    throw new Failure('could-not', `${recordPath} on ${host.node} is damaged`, {
      hint: 'move it away; the exceptions that it listed have the comment `engram`',
    });
  }
}

async function runAsRoot(host: Host, commands: readonly string[], what: string): Promise<void> {
  const script = ['PATH=$PATH:/usr/sbin:/sbin', ...commands].join('\n');
  requireSuccess(host, await runOnHost(host, `sudo -n sh -ec ${shlex.quote(script)}`), what);
}

/** `bootFile`: what the host loads at boot. If it no longer loads, or a command fails, everything is taken back. */
export async function addExceptions(
  host: Host,
  { exceptions, file }: FirewallPlan,
  { block, bootFile }: { readonly block: Block; readonly bootFile: string },
  { dryRun = false, again }: EditOptions,
): Promise<Changed> {
  const { changes, save } = await openRecord(host);
  const add = exceptions.map((one) => one.add);
  const earlier = changes.findLast((one) => one.add.some((command) => add.includes(command)));
  if (earlier && !again && Date.now() - Date.parse(earlier.at) < dayMs)
    throw new Refusal(
      `put back: the firewall of ${host.node} got this exception at ${earlier.at}, and blocks the packets again`,
      {
        hint: 'pause what manages its rules and correct them at their source; then repeat this with --again',
      },
    );
  const at = new Date().toISOString();
  const lines = file === null ? [] : exceptions.flatMap(({ line }) => line ?? []);
  const edit = {
    subject,
    id: at,
    mayCreate: true,
    apply: (text: string) => saveLines(text, block, lines),
  };
  const editSaved = async (): Promise<Changed> => {
    const { diff, warnings } =
      file && lines.length > 0 ? await editHostFile(host, file, edit, { dryRun }) : unchanged;
    return { exceptions: add, file, diff, warnings };
  };
  if (dryRun) return await editSaved();
  await save([...changes, { at, file, add, remove: exceptions.map((one) => one.remove) }]);
  try {
    const changed = await editSaved();
    const check = `${block.tool === 'nft' ? 'nft -c -f' : 'iptables-restore --test <'} ${shlex.quote(bootFile)}`;
    await runAsRoot(host, [...(lines.length > 0 ? [check] : []), ...add], 'add the exceptions');
    return changed;
  } catch (error) {
    await removeExceptions(host, {});
    throw error;
  }
}

export async function removeExceptions(host: Host, options: EditOptions): Promise<Changed> {
  const { changes, save } = await openRecord(host);
  const last = changes.at(-1);
  if (last === undefined) return unchanged;
  const { at: id, file, add, remove } = last;
  const { diff } = file
    ? await revertHostFile(host, file, { subject, id, apply: revertLines }, options)
    : unchanged;
  if (!options.dryRun) {
    await runAsRoot(host, remove, 'remove the exceptions');
    await save(changes.slice(0, -1));
  }
  return { exceptions: add, file, diff, warnings: [] };
}
