// Reads the disks of all nodes, before a node starts that is not part of a majority.
import { readService } from '../../checks/restart/service.ts';
import { selectMajority, type View, type ViewRound } from '../../checks/restart/views.ts';
import { describeReason } from '../../cli/failure.ts';
import { readDisk } from '../../client/disks.ts';
import { listNodes } from '../../client/maintenance/nodes.ts';
import { isBlocking, readMarks } from '../../client/maintenance/store.ts';
import { get } from '../../client/node-api.ts';
import type { Subject } from './assess.ts';
import { catalog, findCopy } from './logs.ts';
import type { DiskSurvey, SurveyedNode } from './order.ts';
import { nameRestart } from './rules.ts';

/** While the cluster serves, a large disk must not hold up the repair of one node. */
const servingMs = 10_000;

export async function surveyDisks(subject: Subject, look: ViewRound): Promise<DiskSurvey> {
  const [witness] = selectMajority(look, subject.node);
  const { led, isAllLed } = witness ? await readLed(witness) : { led: [], isAllLed: false };
  const read = (names: readonly string[]) =>
    Promise.all(
      [...new Set(names)].map((node) =>
        surveyNode(subject, node, look, isAllLed ? servingMs : undefined),
      ),
    );
  const known = [subject.node, ...look.views.map(({ node }) => node)];
  // Nodes that are down have no say in a group that has a primary, and a dead host takes long to give up on.
  if (isAllLed) return { nodes: await read(known), led };
  const listed = await read([...known, ...(await listNodes(subject.connection))]);
  // While no node answers, the operator's list and the seeds may name only some of them.
  const voters = listed.flatMap((one) => findCopy(one, catalog)?.voters ?? []);
  const more = await read(voters.filter((id) => !listed.some(({ node }) => node === id)));
  return { nodes: [...listed, ...more], led };
}

async function readLed({ url }: View): Promise<{ led: readonly string[]; isAllLed: boolean }> {
  const answer = await get(url, '/api/v1/cluster/spaces').catch(describeReason);
  if (typeof answer === 'string') return { led: [], isAllLed: false };
  const led = answer.spaces.filter(
    (one) => one.primary_node !== null && one.last_sequence !== null,
  );
  return {
    led: [catalog, ...led.map(({ id }) => id)],
    isAllLed: led.length === answer.spaces.length,
  };
}

async function surveyNode(
  subject: Subject,
  node: string,
  { views }: ViewRound,
  timeoutMs: number | undefined,
): Promise<SurveyedNode> {
  const answers = views.some((view) => view.node === node);
  const [disk, state] = await Promise.all([
    readDisk(subject.connection, node, timeoutMs),
    answers ? ('running' as const) : readState(subject, node),
  ]);
  return { node, disk, state };
}

async function readState(subject: Subject, node: string): Promise<SurveyedNode['state']> {
  const { connection, environment, during } = subject;
  const { statefulSet } = connection;
  // Kubernetes starts every pod that can start.
  if (statefulSet) {
    const pod = (await statefulSet.pods()).find(({ metadata }) => metadata.name === node);
    return pod?.status.containerStatuses.some(({ state }) => state.running) ? 'running' : 'held';
  }
  const [service, marks] = await Promise.all([
    readService({ node, environment }).catch(describeReason),
    readMarks(connection, [node]),
  ]);
  if (typeof service === 'string') return 'held';
  if (!service.isDown) return 'running';
  const isMarked = marks.some(
    (reading) => isBlocking(reading, during) && isBlocking(reading, nameRestart(subject.node)),
  );
  const isFree = service.isStopped && !service.enabled.startsWith('masked') && !isMarked;
  return isFree ? 'stopped' : 'held';
}
