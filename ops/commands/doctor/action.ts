// `doctor`: finds the cause of a cluster's trouble. Read-only; exit code 0, 1 for a finding, or 3 if it cannot measure.
import { existsSync, writeFileSync } from 'node:fs';
import { formatEvidence } from '../../../host/index.ts';
import packageFile from '../../../package.json' with { type: 'json' };
import { conditions, requireAlert } from '../../checks/condition/alerts.ts';
import { findPrometheus } from '../../checks/condition/prometheus.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import type { Target } from '../../client/targets.ts';
import { connect } from '../../connect/connect.ts';
import { acceptNotices, readAcceptances } from './accepted.ts';
import { collect, type Memory } from './collect/collect.ts';
import { addDisks } from './collect/disks.ts';
import { describeFirstSample, listOpeningLines, type Opening } from './evidence/opening.ts';
import { examineCluster, needsSample, type Request, type Source } from './examine.ts';
import type { Facts, NodeFacts } from './facts.ts';
import { takeFirstSample } from './first-sample.ts';
import { inspectCluster } from './inspect.ts';
import { realClock } from './look.ts';
import { measureAlert, measureService } from './measure.ts';
import type { LookOrder } from './next-look.ts';
import { ProgressLine } from './progress.ts';
import { reportOf, withholdAllClear } from './report.ts';
import { formatSavedFacts, hideSecrets, type SavedFacts, tapSource } from './saved-facts.ts';
import { formatExamination, formatExaminationJson } from './screen.ts';

export type DoctorOptions = ConnectOptions & {
  readonly during?: string;
  readonly alert?: string;
  readonly first?: boolean;
  readonly node?: string;
  readonly prometheus?: string;
  readonly notices?: string;
  readonly bundle?: string;
};

export async function doctor(options: DoctorOptions): Promise<number> {
  const { bundle } = options;
  if (bundle !== undefined && existsSync(bundle)) {
    throw new Failure(
      'usage',
      `Unexpected --bundle \`${bundle}\`, expected a file that does not exist yet`,
      {
        hint: 'choose another name: an earlier bundle may be the only record of how it was',
      },
    );
  }
  const alert = chooseAlert(options.alert);
  const request = {
    first: options.first ?? options.alert !== undefined,
    node: options.node,
    alert,
  };
  const connection = await connect({ ...options, seesOtherClusters: true });
  const targets = await connection.targets('named');
  const { environment, statefulSet, clusterId: expectedCluster } = connection;
  const wanted = {
    targets,
    environment,
    expectedCluster,
    prometheus: findPrometheus(options.prometheus, connection),
  };
  const memory: Memory = new Map();
  const given = { expectedCluster, named: targets.map(({ url }) => url), during: options.during };
  const firstOnly = findFirstOnly(request, options);
  const isOpen = (facts: Facts) => needsSample({ ...given, ...facts }, request);
  const look = async (order: LookOrder): Promise<Facts> => {
    const found = statefulSet
      ? await (await import('./collect/pods.ts')).collectPods(statefulSet, { ...wanted, order })
      : await collect({ ...wanted, order, memory, needsSample: isOpen, firstOnly });
    return await addDisks({ ...given, ...found }, connection);
  };
  const terms = { connection, prometheus: wanted.prometheus, isPatient: request.first };
  const progress = new ProgressLine(process.stderr);
  const isWatched = !options.json && (request.first || process.stderr.isTTY);
  const wait: ProgressLine['wait'] = (line, work, isRepeated) =>
    isWatched ? progress.wait(line, work, isRepeated) : work;
  const source: Source = {
    look: (order) =>
      wait('Waiting for the nodes and their hosts', look(order), order.reason !== 'first'),
    measure: (facts) =>
      wait('Watching whether the nodes serve their clients', measureService(facts, terms)),
    inspect: (facts) =>
      wait(
        'Looking for what has happened on the hosts',
        inspectCluster(facts, connection, memory, isOpen(facts)),
      ),
    measureAlert: (name, isLastSymptom) =>
      wait(`Measuring ${name}`, measureAlert(name, terms, isLastSymptom)),
    clock: realClock,
  };
  const { tapped, collected } = tapSource(source, request);
  const say = (line: string): void => {
    if (request.first || !options.json) progress.say(line);
  };
  const [opening, examined] = await Promise.all([
    request.first && !options.json ? printOpening(targets, alert, progress) : undefined,
    examineCluster(tapped, request, say),
  ]).finally(() => progress.end());
  const { facts, findings } = examined;
  const accepted = options.notices ? readAcceptances(options.notices) : [];
  const report = acceptNotices(examined.report, accepted);
  if (options.json) printJson(formatExaminationJson({ ...examined, report }, request.first));
  else print(formatExamination({ ...examined, report }, request.first, opening));
  saveFirstFacts(process.env['ENGRAM_TEST_FACTS_FILE'], collected());
  if (bundle !== undefined) {
    const { version } = packageFile;
    writeBundle(bundle, {
      format: 1,
      engram_ops: version,
      report: formatExaminationJson(
        {
          ...examined,
          report: withholdAllClear(reportOf(facts, findings), report.not_measured ?? []),
        },
        false,
      ),
      facts: { ...facts, nodes: facts.nodes.map(formatLog) },
      evidence: formatEvidence(examined.evidence),
    });
  }
  if (report.not_measured) return 3;
  return report.ok ? 0 : 1;
}

/** JSON and a bundle have more than the first finding. */
function findFirstOnly({ first, node }: Request, { json, bundle }: DoctorOptions) {
  return first && !json && bundle === undefined ? { node } : undefined;
}

/** Prints what HTTP shows at once, and resolves to that. */
async function printOpening(
  targets: readonly Target[],
  alert: string | undefined,
  progress: ProgressLine,
): Promise<Opening | undefined> {
  const sample = await takeFirstSample(targets);
  if (sample === undefined) return undefined;
  const opening = describeFirstSample(sample, alert);
  progress.print(listOpeningLines(opening).join('\n'));
  return opening;
}

/** The runner names the alert of a diagnosis in the environment. That may be one of the team's own, which is no error. */
function chooseAlert(given: string | undefined): string | undefined {
  if (given !== undefined) return requireAlert(given);
  const fired = process.env['RUNBOOK_ALERT'];
  return fired !== undefined && Object.hasOwn(conditions, fired) ? fired : undefined;
}

/** In a scenario that is being recorded, the first call of `doctor` writes the file, and later ones leave it alone. */
function saveFirstFacts(path: string | undefined, saved: SavedFacts): void {
  if (path && !existsSync(path)) writeFileSync(path, formatSavedFacts(saved), { mode: 0o600 });
}

/** Returns the facts of a node with each entry of its log as one line, as a person reads it. */
function formatLog({ host, ...node }: NodeFacts): object {
  return {
    ...node,
    host: host && { ...host, log: host.log.map(({ time, text }) => `${time} ${text}`) },
  };
}

function writeBundle(path: string, content: object): void {
  try {
    writeFileSync(path, `${JSON.stringify(content, hideSecrets, 2)}\n`, {
      flag: 'wx',
      mode: 0o600,
    });
  } catch (error) {
    throw new Failure('could-not', `Cannot write \`${path}\`: ${(error as Error).message}`);
  }
  process.stderr.write(`Wrote ${path}\n`);
}
