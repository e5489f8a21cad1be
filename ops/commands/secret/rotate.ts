// `secret rotate`: replaces the cluster secret in three rounds of restarts, without an outage.
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { Refusal } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import { listNodes } from '../../client/maintenance/nodes.ts';
import { connect } from '../../connect/connect.ts';
import { requireHealthy } from '../../procedures/cluster-state.ts';
import { restartSilently } from '../../procedures/restart/restart.ts';
import {
  doWork,
  printPlan,
  requireUnmarked,
  runTasks,
  type WorkOptions,
} from '../../procedures/work.ts';
import {
  checksum,
  readSecret,
  readSecretFiles,
  refusePods,
  removeAccepted,
  type SecretFiles,
  writeSecret,
} from './files.ts';
import { planRounds, type Round, type Secret } from './rounds.ts';

type Options = WorkOptions & { readonly secrets?: string };
type Pair = { readonly old: string; readonly new: string };

const purposes: Readonly<Record<Round, string>> = {
  accept: 'so that it also accepts the new secret',
  switch: 'so that it signs with the new secret',
  finish: 'so that it refuses the old secret',
};

export async function rotateSecret(options: Options): Promise<void> {
  const connection = await connect(options);
  refusePods(connection);
  const folder = options.secrets ?? join(homedir(), 'engram-secrets');
  if (!existsSync(folder))
    throw new Refusal(`refused: ${folder} does not exist`, {
      hint: "ask a colleague for the cluster's secrets",
    });
  const path = join(folder, 'cluster-secret');
  const nodes = await listNodes(connection);
  const work = { why: 'new cluster secret', nodes, keepsMarkOnFailure: true };
  await requireUnmarked(connection, work, options);
  const isBegun = existsSync(`${path}.new`);
  if (!isBegun) await requireHealthy(connection);
  const hosts = await Promise.all(
    nodes.map((node) => readSecretFiles({ node, environment: connection.environment })),
  );
  const pair = isBegun ? readPair(path) : await createPair(hosts);
  const steps = planRounds(
    hosts.map((host) => ({
      ...host,
      signs: nameSecret(host.signs, pair),
      accepts: nameSecret(host.accepts, pair),
    })),
  );
  const tasks = steps.map(({ node, round }) => ({
    what: `Restart ${node}, ${purposes[round]}`,
    run: async () => {
      await writeRound(
        await readSecretFiles({ node, environment: connection.environment }),
        round,
        pair,
      );
      await restartSilently(node, { ...options, during: options.during ?? work.why, wait: true });
    },
  }));
  if (options.dryRun)
    return printPlan(
      options,
      'replace the cluster secret',
      tasks.map(({ what }) => what),
    );
  await doWork(connection, work, options, async () => {
    if (!isBegun) savePair(path, pair);
    await runTasks(tasks, options);
  });
  renameSync(`${path}.new`, path);
  if (options.json) printJson({ nodes, file: path });
  else print(`All nodes use the new secret, which is in ${path}`);
}

async function createPair([first]: readonly SecretFiles[]): Promise<Pair> {
  if (first === undefined) throw new Refusal('refused: the cluster has no nodes');
  return { old: await readSecret(first), new: `${randomBytes(32).toString('hex')}\n` };
}

function readPair(path: string): Pair {
  return { old: readFileSync(`${path}.old`, 'utf8'), new: readFileSync(`${path}.new`, 'utf8') };
}

/** The new file comes last, because it tells a later call that this replacement has begun. */
function savePair(path: string, pair: Pair): void {
  writeFileSync(`${path}.old`, pair.old, { mode: 0o600 });
  writeFileSync(`${path}.draft`, pair.new, { mode: 0o600 });
  renameSync(`${path}.draft`, `${path}.new`);
}

function nameSecret(sum: string, pair: Pair): Secret {
  if (sum === 'empty' || sum === 'none') return sum;
  if (sum === checksum(pair.old)) return 'old';
  return sum === checksum(pair.new) ? 'new' : 'another';
}

async function writeRound(files: SecretFiles, round: Round, pair: Pair): Promise<void> {
  if (round === 'finish') return await removeAccepted(files);
  await writeSecret(files, `${files.path}.accepted`, round === 'accept' ? pair.new : pair.old);
  if (round === 'switch') await writeSecret(files, files.path, pair.new);
}
