// Puts checks between the commands of a step, and after its substitutions. It is pure.
//
// The step's own text stays as it is, in its order and on its lines. So until a check stops the step, bash runs the same
// commands with the same arguments as in a terminal.
import {
  type AndOr,
  type Command,
  type CommandNode,
  type If,
  type PipelineNode,
  parse,
  type Statement,
  type Subshell,
  type SyntaxNode,
  type While,
} from 'unbash';
import { findExitSource } from '../../page/bash/exit-source.ts';
import { isHarmless } from '../../page/bash/harmless.ts';
import {
  beginsByReading,
  findAssignedValue,
  findQuotedScript,
  isNegated,
  listMembers,
  listNodes,
  listSubstitutions,
  listWatchable,
  nameCommand,
  type Substitution,
  withoutRedirections,
} from '../../page/bash/tree.ts';
import { quoteForBash } from '../quote.ts';
import {
  type Contexts,
  writeCall,
  writeChoice,
  writeConsequence,
  writeContexts,
  writeFlag,
  writeGuard,
  writeRule,
} from './calls.ts';
import type { WatchedCode } from './checks.ts';
import {
  allContexts,
  asLookup,
  assigned,
  beforeOthers,
  type Context,
  discarded,
  handledAs,
  inJob,
  retried,
} from './context.ts';
import { accepts, describeSubstitution } from './exit-rule.ts';
import { type Insertion, writeInsertions } from './insertions.ts';
import type { StepFacts } from './member-checks.ts';
import { type PipelineChecks, planChecks } from './pipeline-checks.ts';
import {
  type Attempt,
  type CodePosition,
  change,
  findAttempt,
  inChain,
  inCondition,
  leadsToBreak,
  placeStatements,
  takesPlaceOfJob,
} from './place.ts';
import { unknownMember } from './writer-checks.ts';

export function insertChecks(text: string, facts: StepFacts, context: Context): WatchedCode {
  // A backslash at the very end stands for itself, and must not escape the check that follows it.
  const code = text.replace(/(?<!\\)(?:\\\\)*\\$/, '$&\\');
  const script = parse(code);
  // Bash will name the mistake. Until it gets there, the code is watched like any other that `eval` runs.
  if (script.errors?.length)
    return insertChecks(`\\builtin eval ${quoteForBash(code)}`, facts, context);
  const watcher = new Watcher(code, facts);
  watcher.step(script.commands, { contexts: [context], keepsStatus: false });
  const nodes = listNodes(script);
  return {
    code: watcher.write(),
    waits: nodes.some(asksAboutJobs),
    kills: nodes.some(sendsSignal),
  };
}

/** Returns whether the command is `kill` or one of its kind, or sets a trap that has one. */
function sendsSignal(node: SyntaxNode): boolean {
  if (node.type !== 'Command') return false;
  const { name, args } = findExitSource(node);
  if (name === 'trap' || name === 'eval')
    return args.some((code) => listNodes(parse(code)).some(sendsSignal));
  return /^(?:p?kill|killall)$/.test(name) && !args.includes('-0');
}

/** Returns whether the code may handle the failure of a job later, or would notice that a check has collected one. */
function asksAboutJobs(node: SyntaxNode): boolean {
  if (node.type === 'AndOr') return node.commands.slice(0, -1).map(nameCommand).includes('wait');
  if (node.type !== 'Command') return false;
  return nameCommand(node) === 'jobs' || (nameCommand(node) === 'wait' && node.args.length > 0);
}

class Watcher {
  readonly #insertions: Insertion[] = [];
  readonly #code: string;
  readonly #facts: StepFacts;
  /** The loops around the code that is being read, the innermost last. */
  readonly #loops: { readonly pos: number; hasAttempt: boolean }[] = [];

  constructor(code: string, facts: StepFacts) {
    this.#code = code;
    this.#facts = facts;
  }

  write(): string {
    return writeInsertions(this.#code, this.#insertions);
  }

  /** Bash parses the step line by line, and goes on with the next after a stop. So each line begins with a check. */
  step(statements: readonly Statement[], place: CodePosition): void {
    const places = placeStatements(statements, place);
    // A check would overwrite `$PIPESTATUS`, so braces join a statement that reads it to the one above.
    const isJoined = (index: number): boolean =>
      index > 0 && beginsByReading('PIPESTATUS', statements[index]);
    for (const [index, statement] of statements.entries()) {
      const { pos, end, background } = statement;
      const [isFirst, isLast] = [!isJoined(index), !isJoined(index + 1)];
      if (isFirst)
        this.#insert(pos, `${writeCall('open_line', this.#findLine(pos))}; ${isLast ? '' : '{ '}`);
      this.#statement(statement, places[index] ?? place);
      if (!isLast) continue;
      const closing = `${isFirst ? '' : '}; '}${writeCall('close_line')}`;
      if (background) this.#insert(end, ` ${closing};`);
      else this.#insert(statement.command.end, `; ${closing}`);
    }
  }

  #list(statements: readonly Statement[], place: CodePosition): void {
    const places = placeStatements(statements, place);
    for (const [index, statement] of statements.entries())
      this.#statement(statement, places[index] ?? place);
  }

  #statement(statement: Statement, place: CodePosition): void {
    if (statement.background) this.#job(statement, place);
    else if (statement.command.type === 'AndOr') this.#chain(statement.command, place);
    else this.#pipeline(statement.command, place);
  }

  #job({ command, pos, end }: Statement, place: CodePosition): void {
    const contexts = place.contexts.map(inJob);
    const job = { contexts, keepsStatus: false, endsJob: true };
    const before = writeCall('before', writeContexts(contexts), 0, unknownMember);
    this.#insert(pos, `${before}; ${writeCall('before_job')}; `);
    if (command.type === 'AndOr') this.#chain(command, job);
    else this.#members(command, job);
    const isWatched = writeFlag(contexts, ({ tolerance }) => tolerance !== 'waived');
    // Another `;` would spoil the `;;` of a case.
    const separator = /^\s*;/.test(this.#code.slice(end)) ? '' : ';';
    this.#insert(end, ` ${writeCall('after_job', this.#findLine(pos), isWatched)}${separator}`);
  }

  /** Only the last command of a pipeline gives a job its exit code, so each of the others gets checks in its own process. */
  #members(node: PipelineNode, job: CodePosition): void {
    const members = listMembers(node);
    for (const member of members.slice(0, -1)) {
      const contexts = job.contexts.map((context) => discarded(context, false));
      this.#insert(member.pos, `{ ${writeCall('become_writer')}; `);
      this.#pipeline(member, { contexts, keepsStatus: false });
      this.#insert(member.end, '; }');
    }
    for (const member of members.slice(-1)) this.#command(member, job);
  }

  #chain(node: AndOr, place: CodePosition): void {
    for (const [index, operand] of node.commands.entries()) {
      const later = node.commands.slice(index + 1);
      if (later.length === 0 && takesPlaceOfJob(operand, place)) {
        // The check passes the exit code on, so the operator can be repeated in place of braces.
        const { before } = this.#plan(operand, place);
        if (before !== undefined) this.#insert(operand.pos, `${before} ${node.operators.at(-1)} `);
        this.#command(operand, place);
        continue;
      }
      this.#insert(operand.pos, '{ ');
      const position = {
        contexts: place.contexts.map((context) => inChain(node, index, context)),
        keepsStatus: place.keepsStatus || later.some((each) => beginsByReading('PIPESTATUS', each)),
      };
      const watch = (given: CodePosition) => this.#pipeline(operand, given);
      if (leadsToBreak(node, index) && !beginsByReading('PIPESTATUS', operand))
        this.#attempt(
          { pos: operand.pos, end: operand.end, endsOnSuccess: true, breaks: true },
          position,
          watch,
        );
      else watch(position);
      this.#insert(operand.end, '; }');
    }
  }

  /** Puts checks around a loop's condition, between which an error counts only if it ends the loop. */
  #attempt(
    { pos, end, endsOnSuccess, breaks }: Attempt,
    place: CodePosition,
    watch: (place: CodePosition) => void,
  ): void {
    if (place.keepsStatus) {
      watch(place);
      return;
    }
    const consequence = writeConsequence(place.contexts);
    this.#insert(pos, `${writeCall('before_try', pos)}; `);
    watch(change(place, retried));
    const loop = breaks ? this.#loops.at(-1) : undefined;
    if (loop !== undefined) loop.hasAttempt = true;
    const words = [pos, consequence, Number(endsOnSuccess), ...(loop ? [loop.pos] : [])];
    this.#insert(end, `; ${writeCall('after_try', ...words)}`);
  }

  /** A loop that runs out after an error in its last attempt has not got its answer. */
  #loop({ pos, end }: CommandNode, body: readonly Statement[], place: CodePosition): void {
    const loop = { pos, hasAttempt: false };
    this.#loops.push(loop);
    this.#list(body, { ...change(place, (each) => beforeOthers(each)), endsJob: false });
    this.#loops.pop();
    if (!loop.hasAttempt || place.keepsStatus) return;
    this.#insert(pos, '{ ');
    this.#insert(end, `; ${writeCall('after_loop', pos, writeConsequence(place.contexts))}; }`);
  }

  #pipeline(node: PipelineNode, place: CodePosition): void {
    const { before, after, members } = this.#plan(node, place);
    if (before !== undefined && !beginsByReading('PIPESTATUS', node))
      this.#insert(node.pos, `${before}; `);
    const isAlone = members.length === 1 && !isNegated(node);
    const inner = {
      keepsStatus: place.keepsStatus && isAlone,
      endsJob: place.endsJob === true && isAlone,
    };
    for (const { command, inside, braces } of members) {
      if (braces) this.#insert(command.pos, braces.opening);
      this.#command(command, { ...inner, contexts: inside });
      if (braces) this.#insert(command.end, braces.closing);
    }
    if (!place.keepsStatus && !takesPlaceOfJob(node, place)) this.#insert(node.end, `; ${after}`);
  }

  #command(node: CommandNode, place: CodePosition): void {
    const inner = withoutRedirections(node);
    // Bash 4 cannot parse a check in the head of `for ((…))`, where an empty value is an error anyway.
    const substitutions = inner.type === 'ArithmeticFor' ? [] : listSubstitutions(node);
    for (const substitution of substitutions) {
      const isValue = substitution === findAssignedValue(node);
      const feedsQuestion = inner.type === 'Case' || findExitSource(node).answers.length > 0;
      const contexts = place.contexts.map((context) =>
        isValue ? assigned(context) : asLookup(discarded(context, feedsQuestion)),
      );
      if (!isValue) this.#guard(substitution, contexts, isHarmless(node));
      const statements = listWatchable(substitution);
      const [first] = statements;
      const isArgument = substitution.type !== 'ProcessSubstitution' && !isHarmless(node);
      if (first !== undefined && isArgument && !beginsByReading('PIPESTATUS', first))
        this.#insert(first.pos, `${writeCall('become_argument')}; `);
      this.#list(statements, { contexts, keepsStatus: false });
      this.#vouch(statements, substitution.pos, accepts.anything);
    }
    this.#bodies(inner, place);
  }

  /** A subshell that reaches its end passes on an exit code that has been judged. After `exit` or `${UNSET:?}`, it does not. */
  #vouch(statements: readonly Statement[], subshell: number, accepted: string): void {
    const last = statements.at(-1);
    if (last === undefined || last.background || accepted === accepts.nothing) return;
    this.#insert(last.command.end, `; ${writeCall('vouch', subshell, `${accepted}:`)}`);
  }

  /** Judges the exit code of a substitution, which bash would discard. */
  #guard(substitution: Substitution, contexts: Contexts, isOfHarmless: boolean): void {
    const first = substitution.script?.commands[0];
    if (first === undefined) return;
    const rule = writeRule(describeSubstitution(substitution), contexts);
    const [line, consequence] = [this.#findLine(substitution.pos), writeConsequence(contexts)];
    if (substitution.type === 'ProcessSubstitution')
      this.#insert(first.pos, `${writeCall('enter', line, consequence, rule)}; `);
    else this.#insert(substitution.end, writeGuard(line, consequence, rule, isOfHarmless));
  }

  #bodies(node: ReturnType<typeof withoutRedirections>, place: CodePosition): void {
    const repeated = { ...change(place, (each) => beforeOthers(each)), endsJob: false };
    switch (node.type) {
      case 'Command':
        this.#evaluation(node, place);
        return;
      case 'Function':
        if (node.body.type !== 'CompoundList')
          this.#command(node.body, { contexts: allContexts, keepsStatus: false });
        return;
      case 'If':
        this.#branches(node, place);
        return;
      case 'While': {
        const tested = change(place, (each) => handledAs(each, 'tested'));
        this.#condition(node.clause.commands, node, tested);
        this.#loop(node, node.body.commands, place);
        return;
      }
      case 'Case':
        for (const { body, terminator = ';;' } of node.items)
          this.#list(body.commands, terminator === ';;' ? { ...place, endsJob: false } : repeated);
        return;
      case 'For':
      case 'ArithmeticFor':
      case 'Select':
        this.#loop(node, node.body.commands, place);
        return;
      case 'BraceGroup':
        this.#list(node.body.commands, place);
        return;
      case 'Subshell':
        this.#subshell(node, place);
        return;
      default:
    }
  }

  /** As with a function, a no that ends a subshell is a failure unless the step tests the subshell. */
  #subshell({ body, pos }: Subshell, place: CodePosition): void {
    this.#list(body.commands, { ...place, keepsStatus: false });
    const accepted = writeChoice(place.contexts, ({ tolerance }) =>
      tolerance === 'none' ? accepts.nothing : accepts.anything,
    );
    if (!place.endsJob) this.#vouch(body.commands, pos, accepted);
  }

  #branches(node: If, place: CodePosition): void {
    for (const [index, { clause, then }] of [node, ...node.elif].entries()) {
      const tested = change(place, (each) => inCondition(node, index === node.elif.length, each));
      this.#condition(clause.commands, node, tested);
      this.#list(then.commands, { ...place, endsJob: false });
    }
    this.#list(node.else?.commands ?? [], { ...place, endsJob: false });
  }

  #condition(statements: readonly Statement[], owner: If | While, place: CodePosition): void {
    const isRead = listNodes(owner).some(
      (node) => node.type === 'CompoundList' && beginsByReading('PIPESTATUS', node.commands[0]),
    );
    const position = { contexts: place.contexts, keepsStatus: place.keepsStatus || isRead };
    const watch = (given: CodePosition) => this.#list(statements, given);
    const attempt = findAttempt(owner);
    if (attempt === undefined) watch(position);
    else this.#attempt(attempt, position, watch);
  }

  /** Text in single quotes can get checks where it stands, because they have no such quote. */
  #evaluation(node: Command, { contexts }: CodePosition): void {
    const quoted = findQuotedScript(node);
    if (quoted === undefined) return;
    const inner = new Watcher(quoted.code, { ...this.#facts, line: this.#findLine(quoted.pos) });
    const { commands } = parse(quoted.code);
    // As in the step itself, bash would go on with the next line after a stop.
    for (const each of commands.slice(1))
      if (!beginsByReading('PIPESTATUS', each))
        inner.#insert(each.pos, `${writeCall('follow_stop')}; `);
    inner.#list(commands, { contexts, keepsStatus: false });
    for (const { at, text } of inner.#insertions) this.#insert(quoted.pos + at, text);
  }

  #plan(node: PipelineNode, place: CodePosition): PipelineChecks {
    const facts = { ...this.#facts, line: this.#findLine(node.pos) };
    return planChecks(node, place, facts);
  }

  #findLine(at: number): number {
    return this.#facts.line + this.#code.slice(0, at).split('\n').length - 1;
  }

  #insert(at: number, text: string): void {
    this.#insertions.push({ at, text });
  }
}
