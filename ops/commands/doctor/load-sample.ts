// The rule for sampling the use of resources, which takes a second. Pure.
import type { Code } from './codes.ts';
import type { NodeFacts } from './facts.ts';
import { currentFailure } from './findings/situation.ts';
import type { Diagnosis } from './next-look.ts';
import { reportOf } from './report.ts';

/** For these, the sample shows who fills the disk. */
const fillings: readonly Code[] = ['disk-full', 'inodes-exhausted'];

/** False if the first finding is about a node that is down in a way that no load causes. `only` is the id of `--node`. */
export function needsLoadSample({ facts, findings }: Diagnosis, only: string | undefined): boolean {
  const [first] = reportOf(facts, findings, only).findings;
  const node = facts.nodes.find(({ id }) => id === first?.node);
  if (first?.severity !== 'critical' || node === undefined) return true;
  if (first.code === 'host-unreachable') return false;
  return fillings.includes(first.code) || !isPlainlyDown(node);
}

/** A crash, a timeout or a lack of memory may be due to a neighbor, and an error that the node states is not. */
function isPlainlyDown(node: NodeFacts): boolean {
  const state = node.host?.service.state;
  if (state === 'stopped' || state === 'masked' || state === 'missing') return true;
  const failure = currentFailure(node);
  return Boolean(failure?.error) && !failure?.crashed && !failure?.outOfMemory;
}
