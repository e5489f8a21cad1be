// The commands of a shell script with their context: pipes, loops, `&`. Nothing is expanded or run.
import {
  type Command,
  type CommandNode,
  type CompoundCommand,
  type CompoundList,
  type ParsedScript,
  parse,
  type Redirection,
  type Statement,
  type TestExpression,
  type Word,
} from 'unbash';
import {
  readAssignment,
  readHereDocument,
  readWord,
  type ShellWord,
  UnreadableShell,
} from './word.ts';

export interface ShellLoop {
  readonly kind: 'while' | 'until' | 'for';
  /** Offset of its first word. */
  readonly start: number;
  /** Whether its stdin is a pipe or a file. */
  readonly hasInput: boolean;
}

export interface ShellRedirection {
  readonly operator: string;
  /** Offset of the operator. */
  readonly start: number;
  readonly target?: ShellWord;
  /** The text of a here-document. */
  readonly body?: ShellWord;
}

export interface ShellCommand {
  /** Program and arguments, without assignments and redirections. */
  readonly words: readonly ShellWord[];
  /** Assignments `NAME=value` before the program, or alone. */
  readonly assignments: readonly ShellWord[];
  readonly redirections: readonly ShellRedirection[];
  readonly isPipedFrom: boolean;
  readonly isPipedTo: boolean;
  /** The simple command whose output it reads through a pipe. */
  readonly feeder?: ShellCommand | undefined;
  /** Offset of the next statement, if the command is a statement of its own and always runs before that one. */
  readonly followedAt?: number;
  /** Name of the function whose definition contains it. */
  readonly definedIn?: string;
  /** Whether it, or a compound command that contains it, is followed by `&`. */
  readonly isBackground: boolean;
  /** Enclosing loops, outermost first. */
  readonly loops: readonly ShellLoop[];
  /** Whether it is part of a loop's condition. */
  readonly isCondition: boolean;
}

/** In source order, with those in `$(…)` after the command that contains them. Empty if the source cannot be parsed. */
export function readCommands(source: string): readonly ShellCommand[] {
  const script = parse(source);
  if (script.errors !== undefined && script.errors.length > 0) return [];
  const reader = new Reader(source);
  try {
    reader.script(script, outside);
  } catch (error) {
    if (error instanceof UnreadableShell) return [];
    throw error;
  }
  return reader.found;
}

type Context = Pick<ShellCommand, 'isBackground' | 'loops' | 'isCondition' | 'definedIn'>;
const outside: Context = { isBackground: false, loops: [], isCondition: false };

type Pipes = Pick<ShellCommand, 'isPipedFrom' | 'isPipedTo' | 'feeder' | 'followedAt'>;
const alone: Pipes = { isPipedFrom: false, isPipedTo: false };

class Reader {
  readonly found: ShellCommand[] = [];
  readonly #source: string;

  constructor(source: string) {
    this.#source = source;
  }

  script({ commands }: Pick<ParsedScript, 'commands'>, context: Context): void {
    for (const [index, statement] of commands.entries()) {
      const { command, background } = statement;
      const next = commands[index + 1];
      if (command.type === 'Command' && !background && next !== undefined)
        this.#simple(command, context, { ...alone, followedAt: next.pos });
      else this.#statement(statement, context);
    }
  }

  #statement({ command, background }: Statement, context: Context): void {
    const inner = background ? { ...context, isBackground: true } : context;
    for (const pipeline of command.type === 'AndOr' ? command.commands : [command]) {
      if (pipeline.type !== 'Pipeline') this.#node(pipeline, inner, alone);
      else this.#pipeline(pipeline.commands, inner);
    }
  }

  #pipeline(nodes: readonly CommandNode[], context: Context): void {
    let feeder: ShellCommand | undefined;
    for (const [index, node] of nodes.entries()) {
      const place = this.found.length;
      const isPipedTo = index < nodes.length - 1;
      this.#node(node, context, { isPipedFrom: index > 0, isPipedTo, feeder });
      feeder = node.type === 'Command' ? this.found[place] : undefined;
    }
  }

  #node(node: CommandNode, context: Context, pipes: Pipes): void {
    switch (node.type) {
      case 'Command':
        this.#simple(node, context, pipes);
        return;
      case 'Redirected': {
        const hasInput = node.redirects.some(({ operator }) => operator.includes('<'));
        this.#compound(node.command, context, pipes.isPipedFrom || hasInput);
        this.#redirections(node.redirects, context);
        return;
      }
      case 'Function':
      case 'Coproc': {
        const inner =
          node.type === 'Function' ? { ...context, definedIn: node.name.value } : context;
        if (node.body.type === 'CompoundList') this.script(node.body, inner);
        else this.#node(node.body, inner, alone);
        return;
      }
      default:
        this.#compound(node, context, pipes.isPipedFrom);
    }
  }

  #compound(node: CompoundCommand, context: Context, hasInput: boolean): void {
    const loop = (kind: ShellLoop['kind']): Context => ({
      ...context,
      loops: [...context.loops, { kind, start: node.pos, hasInput }],
    });
    switch (node.type) {
      case 'Subshell':
      case 'BraceGroup':
        this.script(node.body, context);
        return;
      case 'If':
        for (const part of [node, ...node.elif]) this.#lists(context, part.clause, part.then);
        if (node.else !== undefined) this.script(node.else, context);
        return;
      case 'While':
        this.script(node.clause, { ...loop(node.kind), isCondition: true });
        this.script(node.body, loop(node.kind));
        return;
      case 'For':
      case 'Select':
        this.#scriptsIn(node.wordlist ?? [], context);
        this.script(node.body, loop('for'));
        return;
      case 'ArithmeticFor':
        this.script(node.body, loop('for'));
        return;
      case 'Case':
        this.#scriptsIn([node.word], context);
        for (const { body } of node.items) this.script(body, context);
        return;
      default:
        // `[[ … ]]` and `((…))` are one word, because they contain no shell operators.
        this.found.push({
          ...context,
          ...alone,
          words: [this.#raw(node)],
          assignments: [],
          redirections: [],
        });
        if (node.type === 'TestCommand') this.#scriptsIn(operandsOf(node.expression), context);
    }
  }

  #lists(context: Context, ...lists: readonly CompoundList[]): void {
    for (const list of lists) this.script(list, context);
  }

  #simple(node: Command, context: Context, pipes: Pipes): void {
    const assignments: ShellWord[] = [];
    const words = node.name === undefined ? [] : [readWord(node.name)];
    const redirections: ShellRedirection[] = [];
    const inside: ShellWord[] = [];
    for (const part of [...node.prefix, ...node.suffix]) {
      if (part.type === 'Word') words.push(readWord(part));
      // `export A=b`: the assignment is an argument of the program.
      else if (part.type === 'Assignment')
        (node.prefix.includes(part) ? assignments : words).push(readAssignment(part));
      else {
        const redirection = this.#readRedirection(part);
        redirections.push(redirection);
        inside.push(...wordsOf(redirection));
      }
    }
    this.found.push({ ...context, ...pipes, words, assignments, redirections });
    for (const word of [...assignments, ...words, ...inside])
      for (const script of word.scripts) this.script(script, context);
  }

  /** Those of a compound command are listed as a command without words. */
  #redirections(redirects: readonly Redirection[], context: Context): void {
    const redirections = redirects.map((redirect) => this.#readRedirection(redirect));
    this.found.push({ ...context, ...alone, words: [], assignments: [], redirections });
    for (const word of redirections.flatMap(wordsOf))
      for (const script of word.scripts) this.script(script, context);
  }

  #readRedirection(redirect: Redirection): ShellRedirection {
    const { pos, end } = redirect;
    const place = redirect.type === 'HereDoc' ? redirect.delimiter : redirect.target;
    const operator = this.#source.slice(pos, place?.pos ?? end).trim();
    if (place === undefined) return { operator, start: pos };
    const target =
      place.type === 'Word'
        ? readWord(place)
        : {
            ...this.#raw(place),
            text: place.value,
            isQuoted: place.quoted,
          };
    const body = redirect.type === 'HereDoc' && { body: readHereDocument(redirect.body) };
    return { operator, start: pos, target, ...body };
  }

  #scriptsIn(words: readonly Word[], context: Context): void {
    for (const word of words)
      for (const script of readWord(word).scripts) this.script(script, context);
  }

  #raw({ pos, end }: { readonly pos: number; readonly end: number }): ShellWord {
    const text = this.#source.slice(pos, end);
    return { text, start: pos, end, isQuoted: false, variables: [], expansions: [], scripts: [] };
  }
}

function wordsOf({ target, body }: ShellRedirection): readonly ShellWord[] {
  return [target, body].filter((word) => word !== undefined);
}

function operandsOf(test: TestExpression): readonly Word[] {
  switch (test.type) {
    case 'TestUnary':
      return [test.operand];
    case 'TestBinary':
      return [test.left, test.right];
    case 'TestLogical':
      return test.operands.flatMap(operandsOf);
    default:
      return operandsOf(test.type === 'TestNot' ? test.operand : test.expression);
  }
}
