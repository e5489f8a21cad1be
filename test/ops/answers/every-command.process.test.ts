// Every command that asks a server, against servers that are not what it expects.
import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import type { Command } from 'commander';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { routeOf } from '../../../ops/client/answers/contract.ts';
import needs from '../../../ops/commands/conformance/needs.json' with { type: 'json' };
import { createProgram } from '../../../ops/commands/program.ts';
import { scratchFolder } from '../../support/scratch.ts';
import {
  type Behavior,
  firstEngram,
  htmlPage,
  serve,
  withOperations,
} from '../support/foreign-server.ts';
import { root } from '../support/ops.ts';

function leavesOf(command: Command, path: readonly string[]): (readonly [string, Command])[] {
  if (command.commands.length === 0) return [[path.join(' '), command]];
  return command.commands.flatMap((child) => leavesOf(child, [...path, child.name()]));
}

/** They work over ssh, also while no server answers. */
const onHosts =
  /^(key|certificate|deploy|backup (choose|check$|restore)|node disk|maintenance|changes|node (address|restart|config|edit|allow-peers|repair-permissions))\b/;

/** All commands that take the address of a server. `conformance` has tests of its own. */
const commands = leavesOf(
  createProgram(() => {}),
  [],
).flatMap(([name, { options }]) =>
  name !== 'conformance' &&
  !onHosts.test(name) &&
  options.some(({ envVar }) => envVar === 'CLUSTER_NODES' || envVar === 'ALERTMANAGER_URL')
    ? [name]
    : [],
);

const load = '--keys 2 --spaces 1 --warm-up 100ms --connections 1';
/** What a command requires besides the address. */
const argumentsOf: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    ['show', 'drain', 'undrain', 'decommission', 'shutdown', 'forget', 'remove', 'rebuild'].map(
      (verb) => [`node ${verb}`, 'node-1'],
    ),
  ),
  'node add': 'node-2',
  'node replace': 'node-1 node-2',
  'secret copy': 'node-1',
  'secret rotate': '--secrets .',
  'backup prune': '--keep-last 7',
  'partition freeze': 'node-1',
  'partition unfreeze': 'node-1',
  'partition check-recovery': '--history old.jsonl',
  'spaces create': 'notes',
  'spaces check-promotion': '--node node-1',
  'spaces promote': 'notes --to node-1',
  'capacity plan': '--current-load --growth 2',
  'replication set-ack': 'quorum',
  'replication set-batch': '100',
  'backup status': 'snap_20260105_100000',
  'backup wait': 'snap_20260105_100000 --within 1s',
  'backup verify': '--snapshot snap_20260105_100000',
  'backup check-restore': '--target-time 1767607200',
  'backup archive': '--destination file:///mnt/backups',
  'backup run': '--destination file:///mnt/backups',
  'alert check': 'service',
  'alert wait': 'EngramNodeDown',
  api: 'GET /cluster/balance',
  'swim ping': 'node-1',
  'load write': '--space notes --history new.jsonl --for 200ms --deadline 200ms',
  'load run': `${load} --no-fill --rate 20 --for 200ms`,
  'load ramp': `${load} --from 20 --to 20 --step 200ms`,
  'history verify': 'old.jsonl',
  'upgrade run': '--to 0.3.0',
  'validate run': '--only safe-writes',
};

const write = { op_id: 'm', process: 'w', op: 'remember', space: 'notes', memory_id: 'm' };
const history = JSON.stringify({ ...write, start: 1, end: 2, outcome: 'ok', node: 'node-1' });

async function run(name: string, behavior: Behavior, isByOption = false) {
  const { url, asked } = await serve(behavior);
  // No command may log in anywhere.
  const folder = await scratchFolder({
    'old.jsonl': `${history}\n`,
    'bin/ssh': '#!/bin/sh\necho "ssh: Connection refused" >&2\nexit 255\n',
  });
  await chmod(join(folder, 'bin/ssh'), 0o755);
  const words = [name, argumentsOf[name] ?? [], isByOption ? `--nodes ${url}` : []].flat();
  const { exitCode, all } = await execa(
    join(root, 'ops/bin/engram-ops'),
    words.join(' ').split(' '),
    {
      ...{ cwd: folder, reject: false, all: true, extendEnv: false, timeout: 60_000 },
      env: {
        PATH: `${folder}/bin:${process.env['PATH']}`,
        ...{ XDG_CONFIG_HOME: folder, ENGRAM_OPS_HOME: join(folder, 'home') },
        ...{ ...(isByOption ? {} : { CLUSTER_NODES: url }), ALERTMANAGER_URL: url },
      },
    },
  );
  return { exitCode, all, asked };
}

function expectTruth(
  name: string,
  { exitCode, all, asked }: Awaited<ReturnType<typeof run>>,
): void {
  expect([1, 3], all).toContain(exitCode);
  expect(all).not.toMatch(/this is a bug|\n +at |undefined|\[object/);
  expect(all).not.toMatch(
    /did not answer|does not answer|no answer|No node answers|API_KEY|require an API key/,
  );
  expect(all).toContain(/^alert (list|wait)/.test(name) ? 'that Alertmanager runs' : 'conformance');
  // What the command has asked for is what `conformance` says that it needs.
  const listed = (needs.commands as Readonly<Record<string, readonly string[]>>)[name];
  for (const line of listed === undefined ? [] : asked) {
    const [method = '', path = ''] = line.split(' ');
    expect(listed).toContain(`${method} ${routeOf(method, path)?.path}`);
  }
}

test.each(commands)('%s says what it got from the first release of Engram', async (name) => {
  const ran = await run(name, firstEngram);
  expectTruth(name, ran);
  expect(ran.all).toContain('answered 404 with an empty body');
  expect(ran.all, 'waiting cannot help').not.toContain('within 1s');
});

const login: Behavior = () => [200, htmlPage('Sign in')];
const otherJson: Behavior = () => [200, { status: 'ok', members: 3, spaces: [{}] }];
const entrance = ['getMembers', 'getPartitionStatus'];
/** They need nothing but the operations of the entrance. */
const satisfied = [
  'backup archive',
  'node list',
  'partition freeze',
  'partition status',
  'partition unfreeze',
  'secret status',
  'swim ping',
];
/** After the entrance, it stops at the refused login, and so never reads the other JSON. */
const logsInFirst = 'secret copy';

describe('other servers', { tags: 'full' }, () => {
  test.each(commands)('%s says that it got the error page of a proxy', async (name) => {
    const ran = await run(name, () => [502, htmlPage('502 Bad Gateway')]);
    expectTruth(name, ran);
    expect(ran.all).toContain('answered 502 with an HTML page, "502 Bad Gateway"');
  });

  test.each(commands.filter((name) => !/^(alert|capacity)/.test(name)))(
    '%s says that --nodes led it to a login page',
    async (name) => {
      const ran = await run(name, login, true);
      if (name === 'api') expect(ran.all).toContain('conformance');
      else expectTruth(name, ran);
      expect(ran.all).toContain('answered 200 with an HTML page, "Sign in"');
    },
  );

  test.each(commands.filter((name) => !satisfied.includes(name) && name !== logsInFirst))(
    '%s says that a server that knows its members gave it other JSON',
    async (name) => {
      const ran = await run(name, withOperations(entrance, otherJson));
      if (name === 'api') expect(ran.all).toContain('conformance');
      else expectTruth(name, ran);
      expect(ran.all).toContain('answered 200 with unexpected JSON');
    },
  );
});
