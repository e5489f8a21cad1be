// A look takes seconds, in which a node may stop, start and return. Its facts then contradict each other.
import { passingCodes } from './codes.ts';
import type { Facts } from './facts.ts';
import type { Finding } from './findings/finding.ts';
import { isSettling } from './findings/situation.ts';

export type Examined = { readonly facts: Facts; readonly findings: readonly Finding[] };

/** If nodes are being restarted, and all findings could be due to that, those count that a second look has too. */
export async function confirmed(examine: () => Promise<Examined>): Promise<Examined> {
  const first = await examine();
  const problems = first.findings.filter(({ severity }) => severity !== 'notice');
  const isMoving =
    first.facts.nodes.some((node) => isSettling(node, first.facts)) ||
    // The copies are counted last. If nothing explains their absence, a node may have been stopped since it answered.
    (problems.some(({ code }) => code === 'copies-missing') &&
      problems.every(({ code }) => code === 'copies-missing' || code === 'replication-lag'));
  if (!isMoving || problems.length === 0 || !problems.every(isFleeting)) return first;
  const { facts, findings } = await examine();
  const isNew = (one: Finding): boolean =>
    isFleeting(one) && !problems.some((before) => isSame(before, one));
  const unsure = findings.filter(isNew).map(({ node, code }) => ({
    node,
    what: `whether \`${code}\` lasts`,
    why: 'it appeared between two looks, as it would if a node restarted',
  }));
  return {
    facts: { ...facts, unchecked: [...facts.unchecked, ...unsure] },
    findings: findings.filter((one) => !isNew(one)),
  };
}

/** A planned restart never costs a majority. */
function isFleeting({ code }: Finding): boolean {
  return passingCodes.includes(code) && code !== 'majority-lost' && code !== 'space-without-quorum';
}

/** Missing copies are the cluster's finding, and their last line says whose they are. */
function isSame(left: Finding, right: Finding): boolean {
  if (left.code !== right.code || left.node !== right.node) return false;
  return left.code !== 'copies-missing' || left.evidence.at(-1) === right.evidence.at(-1);
}
