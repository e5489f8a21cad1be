// The course of an examination, from the first look to the report. All that it knows comes from a `Source`, which is
// either a cluster or the facts that were saved from one.
import { Failure } from '../../cli/failure.ts';
import type { Facts } from './facts.ts';
import { type Clock, lookUntilSure } from './look.ts';
import type { Diagnosis, LookOrder, Question } from './next-look.ts';
import { type DoctorReport, reportOf } from './report.ts';
import { addUnexplained, type Measurement } from './unexplained.ts';

export type Source = {
  readonly look: (order: LookOrder) => Promise<Facts>;
  readonly measure: (facts: Facts) => Promise<Measurement>;
  readonly clock: Clock;
};

/** The options of `doctor` that shape its answer. */
export type Request = {
  readonly first: boolean;
  readonly node?: string | undefined;
};

export type Examination = Diagnosis & { readonly report: DoctorReport };

/** `say` gets a line whenever the examination takes longer than usual. */
export async function examineCluster(
  source: Source,
  { first, node }: Request,
  say: (line: string) => void,
): Promise<Examination> {
  const ask = (facts: Facts): Question => ({
    first,
    only: node === undefined ? undefined : idOf(node, facts),
  });
  const found = await lookUntilSure(source.look, ask, say, source.clock);
  const { only } = ask(found.facts);
  const isClear =
    reportOf(found.facts, found.findings, only).ok &&
    found.findings.every(({ severity }) => severity !== 'critical');
  const { facts, findings } = isClear
    ? addUnexplained(found, await source.measure(found.facts))
    : found;
  return { facts, findings, report: reportOf(facts, findings, only) };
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
