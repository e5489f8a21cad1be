// Says which exit codes of a command let its step go on. All functions are pure.
import type { Command, CommandNode, SyntaxNode } from 'unbash';
import { type ExitSource, findExitSource, findLastSource } from '../../page/bash/exit-source.ts';
import {
  findAssignedValue,
  listNodes,
  listWatchable,
  nameCommand,
  type Substitution,
  withoutRedirections,
} from '../../page/bash/tree.ts';
import { type Context, tolerates } from './context.ts';

/**
 * The letters by which the shell knows each set of exit codes. All of them have 0. A capital also accepts any code of a
 * writer whose reader has gone.
 */
export const accepts = {
  nothing: 'z',
  /** The codes with which a known question says no. */
  answer: 'd',
  /** The same, but an ambiguous one only if nothing was printed on standard error. */
  quietAnswer: 'q',
  /** The 1 of `read` at the end of an input, if it has been given one. */
  endOfInput: 'r',
  /** Any code below 126. */
  ownCode: 'n',
  /** Any code but 126 and 127, which say that the program could not be started. */
  started: 'o',
  /** Nor 255, with which ssh says that it could not connect. */
  connected: 's',
  /** Any code of a compound command whose body has run, because the checks in there have judged it. */
  judgedInside: 'j',
  anything: 'a',
} as const;

export interface Traits extends Pick<ExitSource, 'answers' | 'ambiguous'> {
  /**
   * `counter`: it ends with 1 when all is well, as `((n++))` and `grep -c` do. `read`: so does it at the end of its
   * input. `prompt`: a `read` that asks a person. `compound`: it only passes on the exit code of a command inside.
   */
  readonly kind: 'program' | 'remote' | 'counter' | 'read' | 'prompt' | 'compound';
  /** It ends with a known question, although that may be inside a subshell. */
  readonly isQuestion: boolean;
  /** For `read`: neither a pipe nor a redirection of its own gives it an input. */
  readonly inheritsInput?: boolean;
  /** The offset of a subshell, whose own process says whether its exit code has been judged. */
  readonly subshell?: number;
}

const program: Traits = { kind: 'program', isQuestion: false, answers: [], ambiguous: [] };
const counter: Traits = { kind: 'counter', isQuestion: false, answers: [1], ambiguous: [1] };

/** `hasChecksInside` says that a simple command runs code with checks, as `eval` may. */
export function describeCommand(node: CommandNode, hasChecksInside = false): Traits {
  const value = findAssignedValue(node);
  if (value !== undefined) return describeSubstitution(value);
  const inner = withoutRedirections(node);
  if (inner.type === 'Subshell') {
    const isQuestion = findLastSource(inner.body.commands).answers.length > 0;
    return { ...program, isQuestion, subshell: inner.pos };
  }
  if (inner.type === 'Command' && nameCommand(inner) === 'read') return describeRead(inner);
  if (nameCommand(inner) === 'let') return counter;
  if (inner.type === 'ArithmeticCommand' && listNodes(inner).some(isArithmeticAssignment))
    return counter;
  const isSimple = /^(?:Command|TestCommand|ArithmeticCommand)$/.test(inner.type);
  if (!isSimple || hasChecksInside) return { ...program, kind: 'compound' };
  return describeSource(findExitSource(node));
}

/** A substitution ends with the exit code of its last command. */
export function describeSubstitution(substitution: Substitution): Traits {
  const last = describeSource(findLastSource(substitution.script?.commands ?? []));
  if (listWatchable(substitution).length === 0) return last;
  return { ...program, isQuestion: last.isQuestion, subshell: substitution.pos };
}

function describeSource({ name, args, answers, ambiguous, wrappers }: ExitSource): Traits {
  const traits = { ...program, isQuestion: answers.length > 0, answers, ambiguous };
  if (/grep$/.test(name) && args.some((each) => /^(?:-[a-zA-Z]*c[a-zA-Z]*|--count)$/.test(each)))
    return { ...traits, kind: 'counter' };
  // With a comparison or a pattern, the 1 of `expr` is a no.
  if (name === 'expr' && args.every((each, index) => index % 2 === 0 || /^[-+*/%]$/.test(each)))
    return counter;
  // A program that only a variable names, as in `$SSH db1 reboot`, may be ssh too.
  const isRemote = [...wrappers, name].some((each) => /^(?:ssh|scp|sftp|rsync|\$.*)$/s.test(each));
  return isRemote ? { ...traits, kind: 'remote' } : traits;
}

function describeRead({ args, redirects }: Command): Traits {
  const hasOption = (option: RegExp) => args.some(({ text }) => option.test(text));
  const hasInput =
    hasOption(/^-[ers]*u/) || redirects.some(({ operator }) => operator.startsWith('<'));
  const kind = hasOption(/^-[er]*[ps]/) && !hasInput ? 'prompt' : 'read';
  return { ...counter, kind, inheritsInput: !hasInput };
}

function isArithmeticAssignment(node: SyntaxNode): boolean {
  const isOperation = node.type === 'ArithmeticUnary' || node.type === 'ArithmeticBinary';
  return isOperation && /^(?:\+\+|--|(?:[-+*/%&^|]|<<|>>)?=)$/.test(node.operator);
}

export function chooseAccepted(traits: Traits, context: Context): string {
  if (tolerates(context, 'handled')) return accepts.anything;
  const letter = tolerates(context, 'tested')
    ? chooseInTest(traits)
    : chooseOutsideTest(traits, context);
  return context.purpose === 'change' ? letter : letter.toUpperCase();
}

function chooseInTest({ kind, isQuestion, answers, inheritsInput }: Traits): string {
  if (kind === 'prompt' && inheritsInput) return accepts.endOfInput;
  if (isQuestion && answers.length > 0) return accepts.answer;
  return kind === 'remote' ? accepts.connected : accepts.started;
}

function chooseOutsideTest({ kind, answers, inheritsInput }: Traits, context: Context): string {
  if (kind === 'compound') return accepts.judgedInside;
  if (inheritsInput) return accepts.endOfInput;
  if (kind === 'counter' || kind === 'read' || kind === 'prompt') return accepts.quietAnswer;
  if (context.tolerance === 'none') return accepts.nothing;
  return context.tolerance === 'negated' && answers.length === 0
    ? accepts.ownCode
    : accepts.quietAnswer;
}

/** Returns whether the check after the command may ask if it has printed a message. */
export function looksAtMessages(traits: Traits, context: Context): boolean {
  if (traits.ambiguous.length === 0) return false;
  const letter = chooseAccepted(traits, context).toLowerCase();
  return letter === accepts.quietAnswer || letter === accepts.endOfInput;
}
