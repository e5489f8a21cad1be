// Puts checks between the commands of a step, and after its substitutions. It is pure.
//
// The step's own text stays as it is, in its order and on its lines. So until a check stops the step, bash runs the same
// commands with the same arguments as in a terminal.
import {
  type AndOr,
  type Command,
  type CommandNode,
  type PipelineNode,
  parse,
  type Statement,
  type SyntaxNode,
} from 'unbash';
import {
  beginsByReading,
  findAssignedValue,
  isNegated,
  listMembers,
  listNodes,
  listRedirections,
  listSubstitutions,
  nameCommand,
  type Substitution,
  withoutRedirections,
} from '../../page/bash/tree.ts';
import { quoteForBash } from '../quote.ts';
import {
  type Contexts,
  writeCall,
  writeChoice,
  writeContexts,
  writeFlag,
  writeGuard,
  writeRule,
} from './calls.ts';
import type { WatchedCode } from './checks.ts';
import { allContexts, beforeOthers, type Context, discarded, handledAs, inJob } from './context.ts';
import { chooseAccepted, describeCommand, describeSubstitution } from './exit-rule.ts';
import {
  findQuotedScript,
  type PipelineChecks,
  planChecks,
  type StepFacts,
} from './pipeline-checks.ts';

import {
  type CodePosition,
  change,
  inChain,
  placeStatements,
  redirect,
  takesPlaceOfJob,
} from './place.ts';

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
    kills: nodes.some(
      (node) => node.type === 'Word' && /(?:^|\/)(?:p?kill|killall)$/.test(node.value),
    ),
  };
}

/** Returns whether the code may handle the failure of a job later, or would notice that a check has collected one. */
function asksAboutJobs(node: SyntaxNode): boolean {
  if (node.type === 'AndOr') return node.commands.slice(0, -1).map(nameCommand).includes('wait');
  if (node.type !== 'Command') return false;
  return nameCommand(node) === 'jobs' || (nameCommand(node) === 'wait' && node.args.length > 0);
}

/** Returns the statements of a substitution, unless checks between them would change what it does. */
function listWatchable({ script }: Substitution): readonly Statement[] {
  // With backslashes, the text in backticks is not what bash runs.
  if (script === undefined || script.source !== undefined) return [];
  // `$(<file)` prints its file only if it stands alone.
  const [first, second] = script.commands.map(({ command }) => command);
  const isFile =
    first?.type === 'Command' && first.name === undefined && first.redirects.length > 0;
  return isFile && second === undefined ? [] : script.commands;
}

class Watcher {
  readonly #insertions: { readonly at: number; readonly text: string }[] = [];
  readonly #code: string;
  readonly #facts: StepFacts;

  constructor(code: string, facts: StepFacts) {
    this.#code = code;
    this.#facts = facts;
  }

  /** Returns the code with the checks. Those at one place keep the order in which they were inserted. */
  write(): string {
    let result = '';
    let done = 0;
    for (const { at, text } of this.#insertions.toSorted((one, other) => one.at - other.at)) {
      result += this.#code.slice(done, at) + text;
      done = at;
    }
    return result + this.#code.slice(done);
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
    const before = writeCall('before', writeContexts(contexts), 1);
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
      this.#insert(member.pos, '{ ');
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
      this.#pipeline(operand, {
        contexts: place.contexts.map((context) => inChain(node, index, context)),
        keepsStatus: place.keepsStatus || later.some((each) => beginsByReading('PIPESTATUS', each)),
      });
      this.#insert(operand.end, '; }');
    }
  }

  #pipeline(node: PipelineNode, place: CodePosition): void {
    const { before, after, inside } = this.#plan(node, place);
    if (before !== undefined && !beginsByReading('PIPESTATUS', node))
      this.#insert(node.pos, `${before}; `);
    const members = listMembers(node);
    const isAlone = members.length === 1 && !isNegated(node);
    for (const [index, member] of members.entries()) {
      // In a substitution, bash 5.2 drops the first semicolon after a here-document, wherever that is. So one follows it.
      const needsSemicolon =
        index < members.length - 1 &&
        listRedirections(member).some(({ type }) => type === 'HereDoc');
      if (needsSemicolon) this.#insert(member.pos, '{ ');
      this.#command(member, {
        contexts: inside[index] ?? [],
        keepsStatus: place.keepsStatus && isAlone,
        endsJob: place.endsJob === true && isAlone,
      });
      if (needsSemicolon) this.#insert(member.end, `; ${writeCall('follow_stop')}; }`);
    }
    if (!place.keepsStatus && !takesPlaceOfJob(node, place)) this.#insert(node.end, `; ${after}`);
  }

  #command(node: CommandNode, place: CodePosition): void {
    const { kind, answers } = describeCommand(node, this.#code);
    const isQuestion =
      kind === 'test' || node.type === 'Case' || (node.type === 'Command' && answers.length > 0);
    const unseen = place.contexts.map((context) => discarded(context, isQuestion));
    const assigned = findAssignedValue(node);
    // Bash 4 cannot parse a check in the head of `for ((…))`, where an empty value is an error anyway.
    const isArithmetic = withoutRedirections(node).type === 'ArithmeticFor';
    for (const substitution of isArithmetic ? [] : listSubstitutions(node)) {
      if (substitution !== assigned) this.#guard(substitution, unseen);
      const contexts = substitution === assigned ? place.contexts : unseen;
      this.#list(listWatchable(substitution), { contexts, keepsStatus: false });
    }
    this.#bodies(withoutRedirections(node), redirect(place, node));
  }

  /** Judges the exit code of a substitution, which bash would discard. */
  #guard(substitution: Substitution, contexts: Contexts): void {
    const first = substitution.script?.commands[0];
    if (first === undefined) return;
    const traits = describeSubstitution(substitution, this.#code);
    const accepted = writeChoice(contexts, (context) => chooseAccepted(traits, context, true));
    const rule = writeRule(accepted, traits);
    const line = this.#findLine(substitution.pos);
    if (substitution.type === 'ProcessSubstitution')
      this.#insert(first.pos, `${writeCall('enter', line, rule)}; `);
    else this.#insert(substitution.end, writeGuard(line, rule));
  }

  #bodies(node: ReturnType<typeof withoutRedirections>, place: CodePosition): void {
    const repeated = { ...change(place, beforeOthers), endsJob: false };
    switch (node.type) {
      case 'Command':
        this.#evaluation(node, place);
        return;
      case 'Function':
        if (node.body.type !== 'CompoundList')
          this.#command(node.body, { contexts: allContexts, keepsStatus: false });
        return;
      case 'If':
        for (const { clause, then } of [node, ...node.elif]) {
          this.#condition(
            clause.commands,
            node,
            change(place, (each) => handledAs(each, 'handled')),
          );
          this.#list(then.commands, { ...place, endsJob: false });
        }
        this.#list(node.else?.commands ?? [], { ...place, endsJob: false });
        return;
      case 'While':
        this.#condition(
          node.clause.commands,
          node,
          change(place, (each) => handledAs(each, 'retried')),
        );
        this.#list(node.body.commands, repeated);
        return;
      case 'Case':
        for (const { body, terminator = ';;' } of node.items)
          this.#list(body.commands, terminator === ';;' ? { ...place, endsJob: false } : repeated);
        return;
      case 'For':
      case 'ArithmeticFor':
      case 'Select':
        this.#list(node.body.commands, repeated);
        return;
      case 'BraceGroup':
        this.#list(node.body.commands, place);
        return;
      case 'Subshell':
        this.#list(node.body.commands, { ...place, keepsStatus: false });
        return;
      default:
    }
  }

  #condition(
    statements: readonly Statement[],
    owner: CommandNode,
    { contexts, keepsStatus }: CodePosition,
  ): void {
    const isRead = listNodes(owner).some(
      (node) => node.type === 'CompoundList' && beginsByReading('PIPESTATUS', node.commands[0]),
    );
    this.#list(statements, { contexts, keepsStatus: keepsStatus || isRead });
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

  #plan(node: PipelineNode, { contexts }: CodePosition): PipelineChecks {
    const facts = { ...this.#facts, line: this.#findLine(node.pos) };
    return planChecks(node, this.#code, contexts, facts);
  }

  #findLine(at: number): number {
    return this.#facts.line + this.#code.slice(0, at).split('\n').length - 1;
  }

  #insert(at: number, text: string): void {
    this.#insertions.push({ at, text });
  }
}
