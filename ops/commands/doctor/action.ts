// `doctor`: finds the cause of a cluster's trouble. Read-only; exit code 0, or 1 if there is a finding.
import { existsSync, writeFileSync } from 'node:fs';
import packageFile from '../../../package.json' with { type: 'json' };
import { findPrometheus } from '../../checks/condition/prometheus.ts';
import { withoutSecrets } from '../../checks/without-secrets.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { connect } from '../../connect/connect.ts';
import { acceptNotices, readAcceptances } from './accepted.ts';
import { collect, type Memory } from './collect/collect.ts';
import type { Facts } from './facts.ts';
import { lookUntilSure } from './look.ts';
import type { LookOrder, Question } from './next-look.ts';
import { reportOf, reportText } from './report.ts';
import { addUnexplained } from './unexplained.ts';

export type DoctorOptions = ConnectOptions & {
  readonly during?: string;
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
  const look = async (order: LookOrder): Promise<Facts> => ({
    expectedCluster,
    during: options.during,
    ...(statefulSet
      ? await (await import('./collect/pods.ts')).collectPods(statefulSet, { ...wanted, order })
      : await collect({ ...wanted, order, memory })),
  });
  const ask = (facts: Facts): Question => ({
    first: options.first ?? false,
    only: options.node === undefined ? undefined : idOf(options.node, facts),
  });
  const found = await lookUntilSure(look, ask, (line) => {
    if (options.first || !options.json) process.stderr.write(`${line}\n`);
  });
  const terms = { connection, prometheus: wanted.prometheus, isPatient: options.first ?? false };
  const isClear =
    reportOf(found.facts, found.findings, ask(found.facts).only).ok &&
    found.findings.every(({ severity }) => severity !== 'critical');
  const { facts, findings } = isClear ? await addUnexplained(found, terms) : found;
  const accepted = options.notices ? readAcceptances(options.notices) : [];
  const report = acceptNotices(reportOf(facts, findings, ask(facts).only), accepted);
  const shown = options.first ? { ...report, findings: report.findings.slice(0, 1) } : report;
  if (options.json) printJson(shown);
  else print(reportText(shown, report.findings.length, options.first));
  if (bundle !== undefined) {
    const { version } = packageFile;
    writeBundle(bundle, {
      format: 1,
      engram_ops: version,
      report: reportOf(facts, findings),
      facts,
    });
  }
  return report.ok ? 0 : 1;
}

/** Takes a node's id, its host, or the `instance` of an alert. */
function idOf(word: string, { nodes }: Facts): string {
  const name = word.replace(/:\d+$/, '');
  const node =
    nodes.find(({ id, url }) => id === word || new URL(url).host === word) ??
    nodes.find(
      ({ id, url }) => id === name || new URL(url).hostname === name || name.startsWith(`${id}.`),
    );
  if (node !== undefined) return node.id;
  throw new Failure(
    'usage',
    `Unexpected --node \`${word}\`, expected one of ${nodes.map(({ id }) => `\`${id}\``).join(', ')}`,
    {
      hint: 'add its host to CLUSTER_NODES, or leave out --node',
    },
  );
}

function writeBundle(path: string, content: object): void {
  // A secret may stand where a path belongs. Certificates are public.
  const hide = (key: string, value: unknown) =>
    typeof value === 'string' && key !== 'pem' ? withoutSecrets(value) : value;
  try {
    writeFileSync(path, `${JSON.stringify(content, hide, 2)}\n`, { flag: 'wx', mode: 0o600 });
  } catch (error) {
    throw new Failure('could-not', `Cannot write \`${path}\`: ${(error as Error).message}`);
  }
  process.stderr.write(`Wrote ${path}\n`);
}
