// @module-tag full
// Every page, run on a target that has no policy and no fault: it may fail or be refused, and must do no harm.
// On machines only, because pages install and remove things on the operator's host as well.
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { allSteps, type Runbook, runReportSchema } from '../../runner/index.ts';
import { isChange } from '../../runner/model/step-class.ts';
import { needsMachines } from '../ops/support/machines.ts';
import { createOps, type Ops, root, type Up } from '../ops/support/ops.ts';
import { publishedRunbooks } from '../site/support/project.ts';

const pages = publishedRunbooks()
  .filter(({ url }) => url.startsWith('/operations/'))
  .map(({ runbook }) => ({ runbook, name: basename(runbook.file, '.md') }));

/** Their purpose is to remove, restore or overwrite something. */
const needParameters = [
  ...['remove-a-node', 'forget-a-node', 'replace-a-failed-node', 'declare-a-cluster-ready'],
  ...['point-in-time-recovery', 'restore-drill', 'roll-back-before-finalize'],
  ...['add-a-node', 'scale-to-n-nodes', 'replace-an-api-key', 'rebuild-a-node', 'restore-pods'],
  ...[
    'fresh-three-node-cluster',
    'single-node-to-distributed',
    'install-on-a-host',
    'operator-host',
    'post-diagnoses',
  ],
];
/** One overloads the cluster and kills nodes for an hour, one changes its secret, and one reboots, as they say. */
const meantToChange = ['declare-a-cluster-ready', 'replace-the-cluster-secret', 'reboot-all-hosts'];

/** Parameters get their examples, except those that name something outside the cluster. */
const ofThisCluster: Readonly<Record<string, string>> = {
  ...{ 'db-a': 'node-1', 'db-b': 'node-2', 'db-c': 'node-3', 'db-d': 'node-3' },
  ...{ 'db-d db-e': 'node-3', 'db-a db-b db-c': 'node-1 node-2 node-3' },
  's3://backups/engram': 'file:///mnt/backups',
};
/** An operator may have exported these for something else. */
const own = '/home/ops/own';
const folderVariables = { WORK: own, SECRETS: own, RECORDS: own, HISTORY: `${own}/history.jsonl` };

/** Data, a backup, and the downloaded release with which the pages for installing begin. */
const fill = `cd && VERSION=$(basename "$(readlink /opt/engram/current)") &&
  tar --create --file engram-$VERSION.tar.gz --directory /opt/engram/releases $VERSION/engram.service &&
  sha256sum engram-$VERSION.tar.gz > SHA256SUMS &&
  engram-ops spaces create orders probe &&
  engram-ops api POST /memories/remember --space probe --retry --body '{"id": "probe", "content": "a probe"}' &&
  cp -a ~/engram-secrets ${own} &&
  engram-ops load write --space orders --rate 20 --for 2s --deadline 20s --history ${own}/history.jsonl &&
  engram-ops backup run --destination file:///mnt/backups`;
const isHealthy = `engram-ops health && engram-ops history verify ${own}/history.jsonl --every-copy`;
/** What must stay as it is, on the operator's host and on the nodes. */
const inventory = `sha256sum ${own}/* ~/engram-secrets/ca.* ~/engram-secrets/cluster-secret &&
  for NODE in node-1 node-2 node-3; do
    engram-ops api GET /cluster/nodes/$NODE/drain/status | jq -r .state
    ssh $NODE 'systemctl is-enabled engram; readlink /opt/engram/current
      sudo sha256sum /etc/engram/engram.toml /etc/engram/cluster-secret /etc/engram/node.pem' || exit
  done`;

let ops: Ops;
let folder: string;
let before: string;

async function onOperatorHost(script: string): Promise<string> {
  const { code, out, err } = await ops.run(['cluster', 'exec', '--', 'bash', '-c', script]);
  if (code !== 0) throw new Error(`\`${script}\` exited with ${code}:\n${out}${err}`);
  return out;
}

async function awaitHealth(): Promise<void> {
  await vi.waitFor(() => onOperatorHost(isHealthy), { timeout: 60_000, interval: 500 });
}

/**
 * The page, with one attempt for each check above its first change. Nothing has happened to the cluster until then,
 * so more attempts would only wait for a fault that does not come.
 */
async function withoutWaitingForFault(runbook: Runbook): Promise<string> {
  const lines = (await readFile(join(root, runbook.file), 'utf8')).split('\n');
  for (const step of allSteps(runbook)) {
    if (isChange(step)) break;
    const at = step.span.line - 1;
    if (step.stays === undefined)
      lines[at] = (lines[at] ?? '').replaceAll(/ (?:within|every)=\S+/g, '');
  }
  return lines.join('\n');
}

async function runOnTarget(runbook: Runbook, words: readonly string[]) {
  const page = runbook.file.replace('content/', '');
  await writeFile(join(folder, page), await withoutWaitingForFault(runbook));
  return await execa({ cwd: folder, reject: false, all: true, env: { NO_COLOR: '1' } })(
    process.execPath,
    [join(root, 'runner/cli/main.ts'), 'run', page, '--target', 'live', ...words],
  );
}

describe('on a healthy cluster', { ...needsMachines, tags: 'full', timeout: 300_000 }, () => {
  beforeAll(async () => {
    ops = await createOps();
    folder = await mkdtemp(join(tmpdir(), 'pages-'));
    const kind = ['--hosts', 'machines', '--profile', 'fast', '--keys', '--tls', '--ttl', '30m'];
    const { shell } = await ops.json<Up>(['cluster', 'up', ...kind, '--json']);
    const live = { policy: 'open', shell, env: folderVariables };
    const config = { env: { ENGRAM_OPS_HOME: ops.home }, targets: { live } };
    for (const part of ['operations', '_shared'])
      await cp(join(root, 'content', part), join(folder, part), { recursive: true });
    await writeFile(
      join(folder, 'runbook.config.mjs'),
      `export const config = ${JSON.stringify(config)};\n`,
    );
    await onOperatorHost(fill);
    await awaitHealth();
    before = await onOperatorHost(inventory);
  }, 600_000);

  afterAll(async () => {
    await ops.dispose();
    await rm(folder, { recursive: true });
  });

  test.for(needParameters)('%s does not start without parameters', async (wanted) => {
    const [page] = pages.filter(({ name }) => name === wanted);
    if (page === undefined) throw new Error(`There is no page \`${wanted}\``);
    const { exitCode, all } = await runOnTarget(page.runbook, []);
    expect(all).toContain('needs a value for');
    expect(exitCode).toBe(2);
  });

  test('the command that creates the secrets of a cluster leaves those that exist', async () => {
    const [command] = pages
      .flatMap(({ runbook }) => allSteps(runbook))
      .filter(({ id }) => id === 'make-secrets');
    await expect(onOperatorHost(command?.code ?? '')).rejects.toThrow('File exists');
    expect(await onOperatorHost(inventory)).toBe(before);
  });

  test.for(pages.filter(({ name }) => !meantToChange.includes(name)))(
    '$name leaves it healthy, its data whole and the operator’s files alone',
    async ({ runbook }) => {
      const parameters = (runbook.runbook?.parameters ?? []).flatMap(({ name, example }) => [
        '--param',
        // Only pods use `BUCKET`, and it takes no folder.
        `${name}=${name === 'BUCKET' ? example : (ofThisCluster[example] ?? example)}`,
      ]);
      const file = join(folder, `${basename(runbook.file)}.json`);
      const { all } = await runOnTarget(runbook, [...parameters, '--report', file]);
      const { runbooks } = runReportSchema.parse(JSON.parse(await readFile(file, 'utf8')));
      expect(runbooks[0]?.steps[0]?.attempts.length, all).toBeGreaterThan(0);
      await awaitHealth();
      expect(await onOperatorHost(inventory), all).toBe(before);
    },
  );
});
