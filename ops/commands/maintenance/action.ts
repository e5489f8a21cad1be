import { parseDuration } from '../../cli/duration.ts';
import { describeReason, exitCodes, Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import type { Connection, ConnectOptions } from '../../client/connection.ts';
import { adviseOnRestore, findHalfRestore } from '../../client/maintenance/half-restore.ts';
import { describeMark, type Mark } from '../../client/maintenance/mark.ts';
import {
  type DuringOption,
  describeReading,
  isBlocking,
  type MarkReading,
  readMarks,
  refuseMarked,
  writeMark,
} from '../../client/maintenance/store.ts';
import { adviseOnLogin, isHostName } from '../../client/ssh.ts';
import { connect } from '../../connect/connect.ts';
import { nameOperator } from '../../procedures/terminal.ts';

type Options = ConnectOptions & DuringOption & { readonly all?: boolean };
type Survey = { readonly connection: Connection; readonly readings: readonly MarkReading[] };

const isKnown = ({ state }: MarkReading): boolean => state !== 'unknown';

async function surveyNodes(named: readonly string[], options: Options): Promise<Survey> {
  if (named.length > 0 === Boolean(options.all))
    throw new Failure('usage', 'Expected either nodes or --all');
  const connection = await connect(options);
  if (!options.all)
    return { connection, readings: await readMarks(connection, [...new Set(named)].sort()) };
  const nodes = await (await import('../../client/maintenance/nodes.ts')).listNodes(connection);
  const readings = await readMarks(connection, nodes);
  // Such as a node that has left the cluster during the maintenance.
  const more = readings
    .flatMap(({ mark }) => mark?.nodes ?? [])
    .filter((node) => !nodes.includes(node) && isHostName(node));
  return {
    connection,
    readings: [...readings, ...(await readMarks(connection, [...new Set(more)]))],
  };
}

/** Throws if no mark could be read. `mayBeDown`: unless all the hosts seem to be down. */
function requireAnswer({ connection, readings }: Survey, mayBeDown: boolean): void {
  const isDown = ({ reason = '' }: MarkReading) =>
    /timed out|No route|unreachable|Connection (refused|closed|reset)|Could not resolve|Broken pipe/.test(
      reason,
    );
  if (readings.some(isKnown) || (mayBeDown && readings.every(isDown))) return;
  throw new Failure('could-not', 'Could not read the mark of any node', {
    details: readings.map(describeReading),
    hint: connection.statefulSet
      ? 'apply deployments/kubernetes/operator of this release'
      : adviseOnLogin(readings[0]?.node ?? 'NODE'),
  });
}

function report(
  readings: readonly MarkReading[],
  lines: readonly string[],
  { json }: Options,
): void {
  if (json) printJson(readings.map(({ text: _text, ...shown }) => shown));
  else print(lines.join('\n'));
}

/** All or none. One after the other, so that of two colleagues who begin at once, one loses at the first node. */
async function markNodes(
  connection: Connection,
  readings: readonly MarkReading[],
  mark: Mark,
): Promise<void> {
  for (const [at, reading] of readings.entries()) {
    try {
      // A command that is working under the mark keeps others out, also when the mark gets a new end.
      const holder = reading.state === 'active' ? reading.mark?.holder : undefined;
      await writeMark(connection, reading, holder ? { ...mark, holder } : mark);
    } catch (error) {
      const fresh = readings.slice(0, at).filter(({ state }) => state !== 'active');
      for (const one of await readMarks(
        connection,
        fresh.map(({ node }) => node),
      ))
        if (one.mark?.why === mark.why)
          await writeMark(connection, one, null).catch(describeReason);
      throw error;
    }
  }
}

export async function beginMaintenance(
  nodes: readonly string[],
  options: Options & { readonly why: string; readonly for: string },
): Promise<number> {
  const { why } = options;
  if (why.trim() === '') throw new Failure('usage', 'Unexpected empty --why, expected a reason');
  const end = new Date(Date.now() + parseDuration(options.for, '--for'));
  if (Number.isNaN(end.getTime()))
    throw new Failure('usage', `Unexpected --for \`${options.for}\`, expected a shorter time`);
  const { connection, readings } = await surveyNodes(nodes, options);
  requireAnswer({ connection, readings }, false);
  refuseMarked(readings, why);
  const reached = readings.filter(isKnown);
  const mark: Mark = {
    who: nameOperator(),
    why,
    until: end.toISOString().replace(/\.\d+Z$/, 'Z'),
    nodes: reached.map(({ node }) => node),
  };
  await markNodes(connection, reached, mark);
  report(
    readings.map((one) => (isKnown(one) ? { node: one.node, state: 'active', mark } : one)),
    readings.map((one) =>
      isKnown(one)
        ? `marked: ${describeMark(one.node, mark)}`
        : `not marked: ${one.node}: ${one.reason}`,
    ),
    options,
  );
  return 0;
}

export async function endMaintenance(
  nodes: readonly string[],
  options: Options & { readonly why: string },
): Promise<number> {
  const { connection, readings } = await surveyNodes(nodes, options);
  requireAnswer({ connection, readings }, !options.all);
  const isOurs = ({ mark }: MarkReading) => mark?.why === options.why;
  for (const reading of readings.filter(isOurs)) await writeMark(connection, reading, null);
  report(
    readings.map((one) => (isOurs(one) ? { node: one.node, state: 'none' } : one)),
    readings.map((one) => (isOurs(one) ? `ended: ${one.node}` : describeReading(one))),
    options,
  );
  return 0;
}

export async function listMaintenance(options: Options): Promise<number> {
  const survey = await surveyNodes([], { ...options, all: true });
  requireAnswer(survey, false);
  report(survey.readings, survey.readings.map(describeReading), options);
  return 0;
}

export async function checkMaintenance(
  nodes: readonly string[],
  options: Options,
): Promise<number> {
  const { connection, readings } = await surveyNodes(nodes, options);
  requireAnswer({ connection, readings }, !options.all);
  const blocking = readings.filter((one) => isBlocking(one, options.during));
  const lines = [...blocking, ...readings.filter((one) => !isKnown(one))].map(describeReading);
  const reached = readings.filter(isKnown).map(({ node }) => node);
  const isUnmarked = blocking.length === 0 && options.during === undefined;
  const restore = isUnmarked ? await findHalfRestore(connection, reached) : undefined;
  if (restore !== undefined) lines.push(`under maintenance: ${restore}; ${adviseOnRestore}`);
  const isFree = blocking.length === 0 && restore === undefined;
  if (isFree) lines.push('no maintenance found in the way');
  report(readings, lines, options);
  return isFree ? 0 : exitCodes['check-failed'];
}
