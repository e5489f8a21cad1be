// `changes list` on Kubernetes: reads the API, and the mounted folders of one running pod.
import { maskLikelySecrets } from '../../../../host/index.ts';
import { describeReason, Failure } from '../../../cli/failure.ts';
import { read } from '../../../client/kubernetes/api.ts';
import { listOf, type Pod } from '../../../client/kubernetes/objects.ts';
import type { StatefulSet } from '../../../client/kubernetes/stateful-set.ts';
import { findLastError, readPod } from '../read-pod.ts';
import type { Member, Source, SourceFacts } from './facts.ts';
import * as objects from './objects.ts';
import { reportChanges } from './report.ts';
import { listSources } from './sources.ts';

type Cluster = Pick<StatefulSet, 'name' | 'pods' | 'warnings' | 'claims' | 'log' | 'exec'>;
type Reader = {
  readonly cluster: Cluster;
  readonly get: typeof read;
  readonly unchecked: string[];
};

const execMs = 3_000;
/** Until then, a container may not have opened its port. */
const startMs = 30_000;

export async function listPodChanges(cluster: Cluster, node: string | undefined, get = read) {
  const reader: Reader = { cluster, get, unchecked: [] };
  const [set, pods, revisions, policies, events = [], claims = []] = await Promise.all([
    get('apis/apps/v1', `statefulsets/${cluster.name}`, objects.definition),
    cluster.pods(),
    tryReading(
      reader,
      'earlier templates',
      get(
        'apis/apps/v1',
        'controllerrevisions?labelSelector=app.kubernetes.io/name=engram',
        listOf(objects.revision),
      ),
    ),
    tryReading(
      reader,
      'network policies',
      get('apis/networking.k8s.io/v1', 'networkpolicies', listOf(objects.policy)),
    ),
    tryReading(reader, 'events', cluster.warnings()),
    tryReading(reader, 'volumes', cluster.claims()),
  ]);
  const around = { set: cluster.name, replicas: set.spec.replicas, events, now: Date.now() };
  const names = Array.from({ length: around.replicas }, (_, at) => `${cluster.name}-${at}`);
  if (node !== undefined && !names.includes(node) && !claims.includes(`data-${node}`))
    throw new Failure('usage', `Unexpected node \`${node}\`, expected one of ${names.join(', ')}`);
  const members = await Promise.all(
    names.map(async (name): Promise<Member> => {
      const pod = pods.find(({ metadata }) => metadata.name === name);
      const member = await readMember(reader, name, pod, around);
      return {
        ...member,
        revision: member.labels['controller-revision-hash'] ?? set.status.updateRevision,
      };
    }),
  );
  const [oldest] = members
    .filter(({ state }) => state === 'running')
    .sort((a, b) => (b.upMs ?? 0) - (a.upMs ?? 0));
  const sources = await Promise.all(
    listSources(set.spec.template).map((source) => readSource(reader, source, oldest?.name)),
  );
  const facts = {
    ...{ now: around.now, set, members, sources, events, claims },
    revisions: (revisions?.items ?? []).filter(({ metadata }) =>
      metadata.ownerReferences.some(
        ({ kind, name }) => kind === 'StatefulSet' && name === cluster.name,
      ),
    ),
    policies: policies?.items ?? [],
    unchecked: [
      ...reader.unchecked.sort(),
      'hosts, Services, the content of Secrets, and deleted objects',
    ],
  };
  return reportChanges(facts, node);
}

function tryReading<Answer>(
  { unchecked }: Reader,
  what: string,
  answer: Promise<Answer>,
): Promise<Answer | undefined> {
  return answer.catch(
    (error: unknown) => void unchecked.push(`${what}: ${maskLikelySecrets(describeReason(error))}`),
  );
}

async function readMember(
  reader: Reader,
  name: string,
  pod: Pod | undefined,
  around: Parameters<typeof readPod>[2],
): Promise<Omit<Member, 'revision'>> {
  const status = readPod(name, pod, around);
  const { state, why, exit, upMs } = status;
  const known = { ...status, name, uid: pod?.metadata.uid, labels: pod?.metadata.labels ?? {} };
  if (
    state === 'running' &&
    pod?.status.conditions.some((one) => one.type === 'Ready' && one.status === 'True')
  )
    return { ...known, health: 'ready', lastError: '' };
  const hasLog = state === 'running' || exit !== null;
  const log = hasLog
    ? await tryReading(reader, `the log of ${name}`, reader.cluster.log(name, 150))
    : '';
  const ending =
    exit && (exit.outOfMemory ? 'It ran out of memory' : `It ended with exit code ${exit.code}`);
  const isStarting = state === 'starting' || (exit === null && upMs !== null && upMs < startMs);
  return {
    ...known,
    health: isStarting ? 'starting' : 'failing',
    lastError:
      findLastError(log?.split('\n') ?? []) || why || ending || 'It runs, and is not ready',
  };
}

async function readSource(
  reader: Reader,
  source: Source,
  pod: string | undefined,
): Promise<SourceFacts> {
  const { kind, name, folder } = source;
  const object =
    kind === 'configmap'
      ? await tryReading(
          reader,
          `configmap:${name}`,
          reader.get('api/v1', `configmaps/${name}`, objects.configMap),
        )
      : undefined;
  const inspect = async (command: readonly string[], file: string) => {
    if (pod === undefined || folder === undefined) return undefined;
    const { code, out } = await reader.cluster.exec(
      pod,
      [...command, '--', `${folder}/${file}`],
      execMs,
    );
    return code === 0 ? out : undefined;
  };
  if (object !== undefined) {
    const files = await Promise.all(
      Object.keys(object.data).map(async (file) => [file, await inspect(['cat'], file)]),
    );
    return {
      ...source,
      object,
      mounted: Object.fromEntries(files.filter(([, text]) => text !== undefined)),
    };
  }
  // The kubelet replaces this link whenever the content changes.
  const seconds = Number(await inspect(['stat', '-c', '%Y'], '..data'));
  if (seconds > 0)
    return { ...source, mountedAt: new Date(seconds * 1_000).toISOString().replace('.000', '') };
  reader.unchecked.push(`when ${kind}:${name} was written: no running pod shows it as a folder`);
  return source;
}
