// Whether rules that find nothing have had anything to look at. The functions are pure.
import { joinNames } from '../evidence/words.ts';
import { quoteText } from '../model/mask.ts';
import { describeLabels, type Labels } from './expression.ts';
import { Unmeasured } from './unmeasured.ts';

/** What Prometheus has of the first metric of a rule, for the labels in the question. */
export type Source = {
  readonly metric: string;
  /** The series that have a sample now. */
  readonly current: readonly Labels[];
  /** The targets that have had a sample in the last day, each as its `job` and `instance`. */
  readonly targets: readonly Labels[];
  /** Those of them that Prometheus has just scraped, and that had something to say. */
  readonly working: readonly Labels[];
  /** Those of them whose last scrape has failed. The others are no longer configured. */
  readonly down: readonly Labels[];
  /** The series for which the alert has been pending or firing in the last day. */
  readonly alerted: readonly Labels[];
};

/**
 * These series end when the trouble does: a pod or a Job is deleted, a container stops waiting, a node loses its taint,
 * or an Alertmanager or a group of rules is taken out of the configuration.
 */
const passingMetrics =
  /^(?:kube_pod_|kube_job_|kube_node_spec_taint$|prometheus_notifications_errors|prometheus_rule_)/;

const namesMax = 5;

/** Throws unless the rules' silence means that the condition is over. */
export function requireMeasured(sources: readonly Source[], labels: Labels): void {
  // A team's exporters need not have the metrics of every rule.
  const known = sources.filter(({ targets }) => targets.length > 0);
  if (sources.length > 0 && known.length === 0)
    throw new Unmeasured(
      `Prometheus has had no samples${describeLabels(labels)} in the last day`,
      'compare the labels with those of the alert',
      true,
    );
  for (const source of known) requireCurrent(source, labels);
}

function requireCurrent(source: Source, labels: Labels): void {
  const { metric, current, working, down } = source;
  const lost = source.alerted.filter((alert) => !current.some((one) => agree(one, alert)));
  const silent = down.filter(
    (target) => current.length === 0 || lost.some((alert) => isFrom(alert, target)),
  );
  if (silent.length > 0) {
    const names = silent.slice(0, namesMax).map(({ instance = 'a target' }) => instance);
    throw new Unmeasured(
      `Prometheus cannot scrape ${quoteText(joinNames(names))}`,
      'the alert may resolve although nothing is repaired; the page /targets of Prometheus shows why the scrape fails',
    );
  }
  if (passingMetrics.test(metric) && working.length > 0) return;
  // An object may have moved to another target. It has vanished if its own target still reports its neighbors.
  const vanished = lost.find((alert) => current.some((one) => isFrom(alert, one)));
  if (current.length > 0 && vanished === undefined) return;
  throw new Unmeasured(
    `Prometheus has no current sample of ${metric || 'its metric'}${describeLabels(vanished ?? labels)}`,
    'the alert resolves although nothing may be repaired; measure it on the host or in the cluster, and see in the log of the exporter why it is left out',
  );
}

/** Compares the labels that both have, because a rule adds some and drops others. */
function agree(series: Labels, alert: Labels): boolean {
  return Object.entries(alert).every(
    ([name, value]) => name === '__name__' || (series[name] ?? value) === value,
  );
}

function isFrom({ job, instance }: Labels, target: Labels): boolean {
  return instance !== undefined && instance === target['instance'] && job === target['job'];
}
