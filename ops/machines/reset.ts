// Returns a machine to its state after the boot, which takes less than another boot. Only what was added is taken away.
// If anything else has changed, the machine is not used again.
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { programs } from '../layout.ts';
import { changesSince, type Inventory, type Tree, takeInventory } from './disk-changes.ts';
import { filesWithNames } from './identity.ts';
import type { Machine } from './machine.ts';
import { run } from './run.ts';

/** Resolves to undefined if the machine is as it was, otherwise to the first difference. */
type Reset = () => Promise<string | undefined>;

/** In /run: the state of systemd and the journal, which is reset by their commands, and what the host has mounted. */
const runningState = /^\/(?:systemd\/(?!system\b|transient)|log$|host$|engram-ops$)/;
const nothing = /$^/;
const withNames = new RegExp(`^/(?:${filesWithNames.join('|').replaceAll('.', '\\.')})$`);
/** systemd would remember a unit after its file is gone. Whether `engram` is enabled is read from the disk. */
const unitFile = /\/systemd\/(?!system\/multi-user\.target\.wants\/engram\.service$)/;

/** Remembers the state of a machine that has just booted. */
export async function prepareReset(machine: Machine): Promise<Reset> {
  const before = await runningOn(machine, []);
  const pids = before.flatMap((line) => /^\/proc\/(\d+)$/.exec(line)?.[1] ?? []);
  const inventories = treesOf(machine).map((tree) => [tree, takeInventory(tree)] as const);
  return async () => {
    if (!machine.isInFirstBoot) return `${machine.name}: it has been shut down`;
    const after = await runningOn(machine, pids);
    for (const path of filesWithNames) rmSync(join(machine.root, path), { force: true });
    const other = [...without(after, before), ...without(before, after)];
    const [first] = [...other, ...inventories.flatMap((pair) => removeAdded(...pair))];
    return first && `${machine.name}: ${first}`;
  };
}

function without(lines: readonly string[], known: readonly string[]): readonly string[] {
  return lines.filter((line) => !known.includes(line));
}

function treesOf(machine: Machine): readonly Tree[] {
  const view = `/proc/${machine.leader}/root`;
  const inMemory = (path: string, ignored: RegExp): Tree => ({
    ...{ written: `${view}${path}`, merged: `${view}${path}` },
    ...{ layers: [], ignored },
  });
  return [
    { written: machine.upper, merged: view, layers: machine.layers, ignored: withNames },
    inMemory('/run', runningState),
    ...['/tmp', '/dev/shm'].map((path) => inMemory(path, nothing)),
  ];
}

/** Returns the paths whose changes it cannot undo. */
function removeAdded(tree: Tree, inventory: Inventory): readonly string[] {
  const { added, altered } = changesSince(tree, inventory);
  const lasting = [...altered, ...added.filter((path) => unitFile.test(path))];
  if (lasting.length === 0)
    for (const path of added) rmSync(join(tree.merged, path), { recursive: true, force: true });
  return lasting;
}

/** Units, network settings, processes and mounts, a line each. Ends all processes but `kept`, unless that is empty. */
async function runningOn(machine: Machine, kept: readonly string[]): Promise<readonly string[]> {
  const script = readFileSync(programs.resetMachine, 'utf8');
  const listed = await run(machine.enter(['sh', '-euc', script, 'reset.sh', ...kept]));
  const tables = ['mountinfo', 'net/route'].map((name) =>
    readFileSync(`/proc/${machine.leader}/${name}`, 'utf8'),
  );
  // The width of a column depends on the other lines.
  return [listed, ...tables].join('').replaceAll(/ +/g, ' ').split('\n');
}
