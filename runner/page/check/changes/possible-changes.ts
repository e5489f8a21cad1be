// Finds the commands of a step that may change something, for the rules about what leads to them.
import { type Command, parse, type SyntaxNode } from 'unbash';
import type { Step } from '../../../model/runbook.ts';
import { isChange } from '../../../model/step-class.ts';
import { builtins } from '../../bash/harmless.ts';
import { hideSubstitutions, listNodes, nameCommand } from '../../bash/tree.ts';
import { onlyReads } from './only-reads.ts';
import type { StepTrace } from './recognise.ts';

/** Returns all nodes of a shell step. One that cannot be parsed has none. */
export function listStepNodes({ code }: Step): readonly SyntaxNode[] {
  const script = parse(code);
  return script.errors?.length ? [] : listNodes(script);
}

/** In a step that changes something, any program may be the one that does, unless it is known only to read. */
export function mayChange(node: Command, step: Step): boolean {
  if (builtins.test(nameCommand(node))) return false;
  return !onlyReads({ ...step, code: hideSubstitutions(node, step.code) });
}

/** Returns the offsets of the step's known changes, and of its possible ones. */
export function listChangeStarts(
  { step, changes }: StepTrace,
  nodes: readonly SyntaxNode[],
): readonly number[] {
  const possible = isChange(step)
    ? nodes.filter((node) => node.type === 'Command' && mayChange(node, step))
    : [];
  return [...changes.map(({ at }) => at.start), ...possible.map(({ pos }) => pos)];
}
