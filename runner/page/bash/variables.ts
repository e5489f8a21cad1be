// Follows the syntax tree in the order in which it runs, and notes which variables it reads before it has set them.
import {
  type AndOr,
  type Command,
  type CommandNode,
  type If,
  parse,
  type SyntaxNode,
  type Word,
} from 'unbash';
import type { VariableRead, VariableWrite } from '../../model/shell-facts.ts';
import { type Assigned, describeValue, listAssigned, listExported } from './assignments.ts';
import {
  findReader,
  listEnvironmentReads,
  listInputs,
  listWords,
  type Reader,
} from './handed-code.ts';
import { listChildren } from './tree.ts';
import { findOnlyVariable, readName } from './words.ts';

export interface Variables {
  readonly reads: readonly VariableRead[];
  readonly writes: readonly VariableWrite[];
  readonly exports: readonly string[];
}

/** What is known at one place in the code. */
interface Flow {
  /** The variables that have been set on every way to this place. */
  readonly certain: Set<string>;
  /** Those that have been set on some way. */
  readonly possible: Set<string>;
  /** Inside a function, the variables that it has declared as its own. */
  readonly locals?: Set<string>;
  readonly isSubshell: boolean;
  /** In a loop or a function, code that stands further down may have run already. */
  readonly isOutOfOrder: boolean;
  /** The number of shells that have handed this code on as text. */
  readonly depth: number;
}

interface Read {
  readonly name: string;
  readonly hasFallback: boolean;
  readonly mayBeSet: boolean;
  readonly isOutOfOrder: boolean;
}

const deepest = 4;

export function readVariables(script: SyntaxNode): Variables {
  const walker = new Walker();
  const sets = { certain: new Set<string>(), possible: new Set<string>() };
  walker.visit(script, { ...sets, isSubshell: false, isOutOfOrder: false, depth: 0 });
  return walker.summarize();
}

/** Returns the flow of code that may not run. */
function branch(flow: Flow): Flow {
  return { ...flow, certain: new Set(flow.certain) };
}

function subshell(flow: Flow): Flow {
  return { ...branch(flow), possible: new Set(flow.possible), isSubshell: true };
}

class Walker {
  readonly #reads: Read[] = [];
  readonly #writes: VariableWrite[] = [];
  readonly #exports = new Set<string>();
  readonly #tested = new Set<string>();

  summarize(): Variables {
    const written = new Set(this.#writes.map(({ name }) => name));
    const isCovered = ({ name, mayBeSet, isOutOfOrder }: Read): boolean =>
      mayBeSet || (isOutOfOrder && written.has(name));
    const reads = [...Map.groupBy(this.#reads, ({ name }) => name)].map(([name, uses]) => {
      const fallbacks = uses.filter(({ hasFallback }) => hasFallback).length;
      const isGuarded = fallbacks > 0 || this.#tested.has(name) || uses.every(isCovered);
      return {
        name,
        ...(fallbacks === uses.length && { hasFallback: true }),
        ...(isGuarded && { isGuarded }),
      };
    });
    return { reads, writes: this.#writes, exports: [...this.#exports] };
  }

  visit(node: SyntaxNode, flow: Flow): void {
    switch (node.type) {
      case 'Command':
        this.#visitCommand(node, flow);
        return;
      case 'If':
        this.#visitIf(node, flow);
        return;
      case 'Statement':
        this.visit(node.command, node.background ? subshell(flow) : flow);
        return;
      case 'AndOr':
        this.#visitChain(node, flow);
        return;
      case 'Pipeline':
        for (const each of node.commands)
          this.visit(each, node.commands.length > 1 ? subshell(flow) : flow);
        this.#followPipe(node.commands, flow);
        return;
      case 'Redirected':
        this.#visitAll([...node.redirects, node.command], flow);
        return;
      case 'For':
      case 'Select':
        this.#visitAll(node.wordlist ?? [], flow);
        this.#assign(listAssigned(node), flow);
        this.visit(node.body, { ...branch(flow), isOutOfOrder: true });
        return;
      case 'While':
        this.visit(node.clause, { ...flow, isOutOfOrder: true });
        this.visit(node.body, { ...branch(flow), isOutOfOrder: true });
        return;
      case 'CaseItem':
        this.#visitAll(listChildren(node), branch(flow));
        return;
      case 'Function':
        this.visit(node.body, { ...branch(flow), locals: new Set(), isOutOfOrder: true });
        return;
      case 'Subshell':
      case 'Coproc':
      case 'CommandExpansion':
      case 'ArithmeticCommandExpansion':
      case 'ProcessSubstitution':
        this.#visitAll(listChildren(node), subshell(flow));
        break;
      case 'ArithmeticBinary':
        this.#visitAll(node.operator === '=' ? [node.right] : [node.left, node.right], flow);
        break;
      default:
        this.#noteRead(node, flow);
        this.#visitAll(listChildren(node), flow);
    }
    this.#assign(listAssigned(node), flow);
  }

  #visitAll(nodes: readonly SyntaxNode[], flow: Flow): void {
    for (const node of nodes) this.visit(node, flow);
  }

  /** In `a && b || c`, `b` has all that `a` has set, but `c` may follow either. */
  #visitChain({ commands, operators }: AndOr, flow: Flow): void {
    let current = flow;
    for (const [index, command] of commands.entries()) {
      this.visit(command, current);
      if (operators[index] !== operators[index - 1]) current = branch(flow);
    }
  }

  #visitIf(node: If, flow: Flow): void {
    this.visit(node.clause, flow);
    const first = branch(flow);
    this.visit(node.then, first);
    const ways = [first];
    const otherwise = branch(flow);
    for (const { clause, then } of node.elif) {
      this.visit(clause, otherwise);
      const way = branch(otherwise);
      this.visit(then, way);
      ways.push(way);
    }
    if (node.else !== undefined) this.visit(node.else, otherwise);
    for (const name of otherwise.certain)
      if (ways.every(({ certain }) => certain.has(name))) flow.certain.add(name);
  }

  #visitCommand(node: Command, flow: Flow): void {
    const assigned = listAssigned(node);
    // In `A=1 B=$A command "$A"`, the second assignment sees the first, and the argument does not.
    const ofPrefix = node.name === undefined ? flow : branch(flow);
    for (const child of listChildren(node)) {
      const isPrefix = child.type === 'Assignment' && node.prefix.includes(child);
      this.visit(child, isPrefix ? ofPrefix : flow);
      if (isPrefix && !child.append && !child.index) ofPrefix.certain.add(child.name);
    }
    const words = listWords(node);
    // A program such as `env` or `docker run -e` sets these for the command that it runs.
    const passed = words.slice(1).flatMap(({ text }) => readPassed(text));
    for (const word of listTestedWords(words)) this.#noteTest(findOnlyVariable(word));
    const found = findReader(node);
    if (found !== undefined) {
      const inner = subshell(flow);
      for (const { name } of [...assigned, ...passed]) inner.certain.add(name);
      const texts = [...found.words.map(({ value }) => value), ...listInputs(node)];
      this.#readCode(found.reader, texts, inner);
    }
    this.#assign([...assigned, ...passed], flow);
    if (!flow.isSubshell) for (const name of listExported(node)) this.#exports.add(name);
  }

  /** Reads what stands before the pipe in `cat <<'END' | ssh db-a bash`. Only a shell takes its input for code. */
  #followPipe(commands: readonly CommandNode[], flow: Flow): void {
    const last = commands.findLastIndex((each) => findReader(each)?.reader === 'shell');
    for (const feeder of commands.slice(0, Math.max(last, 0))) {
      const [program, ...args] = listWords(feeder).map(({ value }) => value);
      const printed = program === 'echo' || program === 'printf' ? args : [];
      this.#readCode('shell', [...printed, ...listInputs(feeder)], subshell(flow));
    }
  }

  #readCode(reader: Reader, texts: readonly string[], flow: Flow): void {
    if (flow.depth >= deepest) return;
    const inner = { ...flow, depth: flow.depth + 1 };
    for (const text of texts) {
      if (reader === 'shell' && /[$=\s]/.test(text)) this.visit(parse(text), inner);
      // A shell may get an interpreter's program as one of its words, as in `ssh db-a jq env.NAME`.
      if (reader === 'interpreter' || texts.length > 1)
        for (const name of listEnvironmentReads(text)) this.#read(name, flow);
    }
  }

  #noteRead(node: SyntaxNode, flow: Flow): void {
    if (node.type === 'SimpleExpansion') this.#read(node.text.slice(1), flow);
    else if (node.type === 'ParameterExpansion') {
      const { operation } = node;
      const hasFallback = operation?.type === 'Default' && !operation.operator.endsWith('?');
      this.#read(node.parameter, flow, hasFallback);
    } else if (node.type === 'ArithmeticWord') this.#read(node.value.replace(/^\$/, ''), flow);
    else if (node.type === 'Assignment' && node.append) this.#read(node.name, flow, true);
    else if (node.type === 'TestUnary' && /^-[nz]$/.test(node.operator))
      this.#noteTest(findOnlyVariable(node.operand));
  }

  #read(text: string, { certain, possible, isOutOfOrder }: Flow, hasFallback = false): void {
    const name = readName(text);
    if (name === undefined || certain.has(name)) return;
    this.#reads.push({ name, hasFallback, mayBeSet: possible.has(name), isOutOfOrder });
  }

  #noteTest(name: string | undefined): void {
    if (name !== undefined) this.#tested.add(name);
  }

  #assign(assigned: readonly Assigned[], flow: Flow): void {
    for (const each of assigned) {
      const { name, extent, isPartial } = each;
      if (extent === 'function') flow.locals?.add(name);
      const isTemporary = extent === 'command' || flow.isSubshell || flow.locals?.has(name);
      this.#writes.push({ name, ...(isTemporary && { isTemporary }), ...describeValue(each) });
      // In `ssh db-a "NAME=1 bash" <<'END'`, one text sets the variable for the next.
      if (extent !== 'command' || flow.depth > 0) flow.possible.add(name);
      if (extent !== 'command' && !isPartial) flow.certain.add(name);
    }
  }
}

/** Returns the words that `test` or `[` asks whether they are empty. */
function listTestedWords([program, ...args]: readonly Word[]): readonly Word[] {
  if (program?.value !== 'test' && program?.value !== '[') return [];
  return args.filter((_, index) => /^-[nz]$/.test(args[index - 1]?.value ?? ''));
}

/** Reads the word `NAME=value` as the assignment that it is to a program such as `env`. */
function readPassed(text: string): readonly Assigned[] {
  const command = /^\w+=/.test(text) ? parse(text).commands[0]?.command : undefined;
  return (command ? listAssigned(command) : []).map((each) => ({ ...each, extent: 'command' }));
}
