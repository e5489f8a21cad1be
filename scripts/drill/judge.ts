// What Engram asks of a drill's notifications and recording, beyond what the runner does. Pure.
import { drillMark } from '../../lab/index.ts';
import type { DrillNotification, DrillTimes, FinishedDrill } from '../../runner/index.ts';

/** The other alerts are about the whole cluster, or about the monitoring. */
const aboutNode =
  /^Engram(?:Node|ClusterPartitioned|Majority|Space|Disk|Clock|Certificate|Drain|ConsolidationStale|ReplicationLagHigh)/;

export function notificationProblems({
  alert,
  first,
  report,
  notifications,
}: FinishedDrill): readonly string[] {
  const nodes = report.facts?.['ALL_NODES']?.split(' ') ?? [];
  const lacksNode =
    aboutNode.test(alert) && !nodes.some((node) => `${first.title} ${first.text}`.includes(node));
  const unmarked = notifications
    // The page for undelivered alerts sends this one itself, and its name says that it is a test.
    .filter(({ title }) => title !== 'DeliveryTest')
    .filter(({ title }) => !title.includes(drillMark))
    .map(({ receiver }) => `a notification to ${receiver} does not say that it is a drill`);
  return [
    ...(lacksNode ? ['the notification names no node'] : []),
    ...dashboardProblems(first),
    ...new Set(unmarked),
  ];
}

export type Recording = {
  /** From the fault to the end: whether some node served the probe's read, and some node its write. */
  readonly served: readonly { readonly at: number; readonly isServed: boolean }[];
  /** Panels that showed nothing. */
  readonly blank: readonly string[];
};

export function judgeRecording({ served, blank }: Recording, { faultAt }: DrillTimes) {
  const again = served[served.findLastIndex(({ isServed }) => !isServed) + 1];
  return {
    servedMs: again === undefined ? null : Math.max(0, Math.floor(again.at - faultAt)),
    problems: [
      ...(again === undefined ? ['the probes do not succeed at the end'] : []),
      ...blank.map((panel) => `blank panel: ${panel}`),
    ],
  };
}

function dashboardProblems({ link = '', dashboard = '' }: DrillNotification): readonly string[] {
  if (!URL.canParse(dashboard)) return ['the notification has no link to a dashboard'];
  const node = new URL(link).searchParams.get('node');
  return node === null || new URL(dashboard).searchParams.get('var-node') === node
    ? []
    : [`the dashboard does not show ${node}`];
}
