// The value whose trend `runbook-alert show` reports, for rules that have the shapes of the standard alerts.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findValue, isWanted } from '../../host/alerts/expression.ts';

/** `⟨` and `⟩` enclose the value, and the arrow after them says which way is worse. A state has no value. */
const share = '(⟨free{a="b"} / size * 100⟩↓ < 5 and readonly == 0)';
const predicted =
  '(⟨free / size * 100⟩↓ < 15 and predict_linear(free[6h], 4 * 60 * 60) < 0 and readonly == 0)';
const quota =
  'topk by (r) (1, max without (t) (quota{t="used"})) / on (r) group_left () topk by (r) (1, max without (t) (quota{t="hard"}) > 0)';
const volume = '⟨(free / size)⟩↓ < 0.03 and used > 0 unless on (claim) readonly == 1';
const failures = 'rate(failed[15m]) / ignoring (why) group_left () rate(sent[15m])';

const shapes = {
  AlertmanagerClusterFailedToSendAlerts: `⟨min by (kind) (${failures} > 0)⟩↑ > 0.01`,
  AlertmanagerFailedReload: 'max_over_time(reloaded[5m]) == 0',
  AlertmanagerFailedToSendAlerts: `⟨(${failures})⟩↑ > 0.01`,
  KubeContainerWaiting: '⟨waiting{why!="crash"}⟩↑ > 0',
  KubeDaemonSetMisScheduled: '⟨misplaced⟩↑ > 0',
  KubeDaemonSetNotScheduled: '⟨wanted - placed⟩↑ > 0',
  KubeDaemonSetRolloutStuck:
    '((placed != wanted) or (misplaced != 0) or (ready != wanted)) and (changes(updated[5m]) == 0)',
  KubeDeploymentReplicasMismatch: '(wanted > ready) and (changes(updated[10m]) == 0)',
  KubeDeploymentRolloutStuck: 'condition{status="false"} != 0',
  KubeJobFailed: '⟨failed⟩↑ > 0',
  KubeNodeNotReady: 'condition{status="true"} == 0 and on (node) cordoned == 0',
  KubeNodeUnreachable: '(taint{key="a"} unless ignoring (key) taint{key=~"b|c"}) == 1',
  KubePersistentVolumeFillingUp: volume,
  KubePersistentVolumeInodesFillingUp: volume,
  KubePodCrashLooping: '⟨max_over_time(waiting[5m])⟩↑ >= 1',
  KubePodNotReady:
    '⟨sum by (pod) (max by (pod) (pending or (running == 1 and on (pod) ready == 0)) * on (pod) group_left () topk by (pod) (1, owner))⟩↑ > 0 unless on (pod) gated == 1',
  KubeQuotaAlmostFull: `⟨${quota}⟩↑ > 0.9 < 1`,
  KubeQuotaExceeded: `⟨${quota}⟩↑ > 1`,
  KubeQuotaFullyUsed: `⟨${quota}⟩↑ == 1`,
  KubeStatefulSetReplicasMismatch: '(ready != wanted) and (changes(updated[10m]) == 0)',
  KubeStatefulSetUpdateNotRolledOut:
    '(max by (set) (old unless new) * on (set) (wanted != updated)) and on (set) (changes(updated[5m]) == 0)',
  NodeCPUHighUsage: '⟨sum without (mode) (avg without (cpu) (rate(busy[2m]))) * 100⟩↑ > 90',
  NodeDiskIOSaturation: '⟨rate(queued{device=~"(a|b).+"}[5m])⟩↑ > 10',
  NodeFilesystemAlmostOutOfFiles: share,
  NodeFilesystemAlmostOutOfSpace: share,
  NodeFilesystemFilesFillingUp: predicted,
  NodeFilesystemSpaceFillingUp: predicted,
  NodeHighNumberConntrackEntriesUsed: '⟨(entries / most)⟩↑ > 0.75',
  NodeMemoryHighUtilization: '⟨100 - (free / size * 100)⟩↑ > 90',
  NodeMemoryMajorPagesFaults: '⟨rate(faults[5m])⟩↑ > 500',
  NodeSystemSaturation: '⟨load / count without (cpu) (idle)⟩↑ > 2',
  NodeSystemdServiceCrashlooping: '⟨increase(restarts[5m])⟩↑ > 2',
  NodeSystemdServiceFailed: 'unit{state="failed"} == 1',
  PrometheusBadConfig: 'max_over_time(reloaded[5m]) == 0',
  PrometheusErrorSendingAlertsToAnyAlertmanager:
    '⟨min without (to) (rate(failed{to!~""}[5m]) / rate(sent[5m])) * 100⟩↑ > 3',
  PrometheusErrorSendingAlertsToSomeAlertmanagers:
    '⟨(rate(failed[5m]) / rate(sent[5m])) * 100⟩↑ > 1',
  PrometheusNotConnectedToAlertmanagers: '⟨max_over_time(known[5m])⟩↓ < 1',
  PrometheusRuleFailures: '⟨increase(failed[5m])⟩↑ > 0',
  TargetDown: '⟨100 * (count by (job) (up == 0) / count by (job) (up))⟩↑ > 10',
};

test('every standard alert has a shape', () => {
  const alerts = ['hosts', 'kubernetes'].flatMap((platform) => {
    const folder = `examples/standard/${platform}`;
    const pages = readdirSync(folder).filter((name) => name.endsWith('.md'));
    return pages.flatMap((name) =>
      /alerts: \[(.+)\]/.exec(readFileSync(`${folder}/${name}`, 'utf8'))?.[1]?.split(', '),
    );
  });
  expect(Object.keys(shapes).toSorted()).toEqual(alerts.toSorted());
});

test.for([...Object.entries(shapes), ['a threshold on the left', '0.9 < ⟨used / size⟩↑']] as const)(
  'the trend of %s is that of the marked value',
  ([, shape]) => {
    const [, query, arrow] = /⟨(.+)⟩(.)/.exec(shape) ?? [];
    const value = query && { query, worse: arrow === '↑' ? 'higher' : 'lower' };
    expect(findValue(shape.replace(/[⟨⟩↑↓]/g, ''))).toEqual(value);
  },
);

test.for([
  ['web-1:9100', 'web-1', true],
  ['[fd00::1]:9100', 'fd00::1', true],
  ['[fd00::1]:9100', '[fd00::1]:9100', true],
  ['[fd00::1:2]:9100', 'fd00::1', false],
  ['web-10:9100', 'web-1', false],
] as const)('the instance %s is the host %s: %s', ([instance, host, isSame]) => {
  expect(isWanted({ instance }, { instance: host })).toBe(isSame);
});
