// Says which exit codes of a command let its step go on. All functions are pure.
import type { CommandNode, SyntaxNode } from 'unbash';
import { listAnsweringCodes } from '../../model/exit-code.ts';
import {
  findAssignedValue,
  hideSubstitutions,
  listMembers,
  listNodes,
  listRedirections,
  nameCommand,
  type Substitution,
  withoutRedirections,
} from '../../page/bash/tree.ts';
import { atLeast, type Context, tolerates } from './context.ts';

/** The letters by which the shell knows each set of exit codes. All of them have 0. */
export const accepts = {
  nothing: 'z',
  /** The codes with which the program is documented to say "no". */
  documented: 'd',
  /** Exit code 1, if nothing was printed on standard error. */
  quietNo: 'n',
  /** Any code that a program returns by itself, if nothing was printed on standard error. */
  quietCode: 'q',
  /** Any code that a program returns by itself. */
  ownCode: 'o',
  /** Any code of a compound command whose body has run, because the checks in there have judged it. */
  judgedInside: 'i',
  anything: 'a',
} as const;

type Accepted = (typeof accepts)[keyof typeof accepts];

export interface Traits {
  /** The codes with which a program in the command says "no", such as 1 of `grep`. */
  readonly answers: readonly number[];
  /** That program is the command itself, so these codes cannot be errors of `sudo`, `ssh` or a redirection. */
  readonly isDirect: boolean;
  /**
   * `test`: a test of the shell. `counter`: it ends with 1 when all is well, as `((n++))` and `read` at the end of a
   * file do. `compound`: it only passes on the exit code of a command inside.
   */
  readonly kind: 'program' | 'test' | 'counter' | 'compound';
  /** A compound command may end its subshell with an exit code that no check inside has seen. */
  readonly mayExit?: boolean;
}

/** `hasChecksInside` says that a simple command runs code with checks, as `eval` may. */
export function describeCommand(node: CommandNode, code: string, hasChecksInside = false): Traits {
  const value = findAssignedValue(node);
  if (value !== undefined) return describeSubstitution(value, code);
  const kind = hasChecksInside ? 'compound' : findKind(node);
  if (kind === 'test') return { kind, answers: [1], isDirect: true };
  const opensFile = listRedirections(node).some(
    (each) => each.type === 'Redirect' && !/^(?:\/dev\/null|[\d-])$/.test(each.target?.value ?? ''),
  );
  const isDirect = !opensFile && listAnsweringCodes(`${nameCommand(node)} `).length > 0;
  const answers = listAnsweringCodes(hideSubstitutions(node, code));
  return { kind, answers, isDirect, mayExit: kind === 'compound' && mayExit(node) };
}

/** A substitution ends with the exit code of its last command. */
export function describeSubstitution({ script, text }: Substitution, code: string): Traits {
  const last = script?.source === undefined ? script?.commands.at(-1)?.command : undefined;
  const unknown = { kind: 'program', answers: listAnsweringCodes(text), isDirect: false } as const;
  if (script === undefined || last === undefined || mayExit(script)) return unknown;
  if (last.type !== 'AndOr') return describeCommand(listMembers(last).at(-1) as CommandNode, code);
  return { ...unknown, kind: 'compound' };
}

function findKind(node: CommandNode): Traits['kind'] {
  const inner = withoutRedirections(node);
  const isPlain = listRedirections(node).length === 0;
  switch (inner.type) {
    case 'Command':
      if (/^(?:read|let)$/.test(nameCommand(inner))) return 'counter';
      return isPlain && /^(?:test|\[)$/.test(nameCommand(inner)) ? 'test' : 'program';
    case 'ArithmeticCommand':
      return listNodes(inner).some(isArithmeticAssignment) ? 'counter' : 'test';
    case 'TestCommand':
      return 'test';
    case 'Subshell':
      return 'program';
    default:
      return 'compound';
  }
}

function isArithmeticAssignment(node: SyntaxNode): boolean {
  const isOperation = node.type === 'ArithmeticUnary' || node.type === 'ArithmeticBinary';
  return isOperation && /^(?:\+\+|--|(?:[-+*/%&^|]|<<|>>)?=)$/.test(node.operator);
}

function mayExit(node: SyntaxNode): boolean {
  return listNodes(node).some((each) => /^(?:exit|return|exec)$/.test(nameCommand(each)));
}

/** `isInSubshell`: the command runs in a process of its own, so the shell cannot see which checks have run in it. */
export function chooseAccepted(traits: Traits, given: Context, isInSubshell: boolean): Accepted {
  const { kind, answers } = traits;
  if (tolerates(given, 'handled')) return accepts.anything;
  if (kind === 'compound' && !isInSubshell) return accepts.judgedInside;
  if (kind === 'counter' && !tolerates(given, 'quiet')) return accepts.quietNo;
  const context = kind === 'compound' && !traits.mayExit ? atLeast(given, 'quiet') : given;
  if (context.tolerance === 'none') return accepts.nothing;
  if (context.tolerance === 'negated' && answers.length === 0) return accepts.ownCode;
  if (kind === 'test' || context.hidesMessages) return accepts.documented;
  return !tolerates(context, 'quiet') && answers.length === 0 ? accepts.quietNo : accepts.quietCode;
}
