// Follows a step through wrappers, functions and further shells, and lists what it would do. Nothing is run.
import { readCommands, type ShellCommand } from './commands.ts';
import { type Call, type Inner, innerOf } from './inner-commands.ts';
import { joinWords, type PathKind, placeOf, type Scope, sliceWord } from './scope.ts';
import type { ShellWord } from './word.ts';

/** Offsets in the step's code. */
export interface Offsets {
  readonly start: number;
  readonly end: number;
}

/** `at` is the command of the step itself that leads to it. */
export type Traced = { readonly at: Offsets } & (
  | { readonly kind: 'call'; readonly call: Call; readonly folder: PathKind }
  /** A redirection into a file. */
  | { readonly kind: 'write'; readonly path: string; readonly place: PathKind }
  /** Text that another shell reads as commands. */
  | { readonly kind: 'script'; readonly reader: string; readonly script: ShellWord }
);

/** Changes `scope` as the step would. */
export function traceStep(code: string, scope: Scope): readonly Traced[] {
  const tracer = new Tracer();
  tracer.commands(readCommands(code), { scope, input: [], depth: 0, active: [] });
  return tracer.events;
}

interface Frame {
  readonly scope: Scope;
  readonly input: readonly ShellWord[];
  readonly source?: string | undefined;
  readonly caller?: string | undefined;
  /** Absent in the step's own commands. */
  readonly at?: Offsets;
  readonly depth: number;
  /** Functions and aliases that are being followed. */
  readonly active: readonly string[];
}

type Placed = Frame & { readonly at: Offsets };

const deepest = 24;
/** Functions that call each other twice would otherwise take exponential time. */
const mostInnerCalls = 20_000;

class Tracer {
  readonly events: Traced[] = [];
  #innerCalls = 0;

  commands(commands: readonly ShellCommand[], frame: Frame): void {
    const bodies = new Map<string, ShellCommand[]>();
    for (const command of commands) {
      const { definedIn, ...plain } = command;
      if (definedIn === undefined) {
        this.#command(command, frame);
        continue;
      }
      const body = bodies.get(definedIn) ?? [];
      body.push(plain);
      bodies.set(definedIn, body);
      frame.scope.functions.set(definedIn, body);
    }
  }

  #command(command: ShellCommand, frame: Frame): void {
    const { scope } = frame;
    for (const { operator, target, start } of command.redirections) {
      if (target === undefined || !operator.includes('>') || operator.includes('<')) continue;
      const path = scope.fill(target).text;
      if (operator.endsWith('&') && /^(?:\d+-?|-|\$.*)$/.test(path)) continue;
      const at = frame.at ?? { start, end: target.end };
      this.events.push({ kind: 'write', path, place: placeOf(path, scope.folder), at });
    }
    const [first] = command.words;
    if (first === undefined) {
      for (const word of command.assignments) scope.assign(word);
      return;
    }
    const words = command.words.flatMap((word) => scope.expand(word));
    const input = inputOf(command, scope) ?? frame.input;
    const source = sourceOf(command, scope) ?? frame.source;
    this.#words(words, { ...frame, input, source, caller: undefined, at: frame.at ?? first });
  }

  #words([first, ...args]: readonly ShellWord[], frame: Placed): void {
    if (first === undefined || frame.depth > deepest) return;
    if (frame.depth > 0 && ++this.#innerCalls > mostInnerCalls) return;
    const { scope, input, source, caller, at } = frame;
    const deeper = { ...frame, depth: frame.depth + 1 };
    if (this.#defined(first.text, args, deeper)) return;
    // An unknown `$KUBECTL` is taken for what its name says, and any `$PREFIX` for a wrapper.
    const variable = /^\$\{?(\w+)[^/]*$/.exec(first.text)?.[1];
    const program = first.text.startsWith('/etc/init.d/') ? 'service' : first.text;
    const name = variable?.toLowerCase() ?? program.replace(/^.*\//s, '');
    const call = { name, args, input, source, caller };
    remember(call, scope);
    this.events.push({ kind: 'call', call, folder: scope.folder, at });
    const inners = innerOf(call) ?? (variable === undefined ? [] : [{ words: args }]);
    for (const inner of inners) this.#inner(name, inner, deeper);
  }

  /** Follows an alias or a function of the page. */
  #defined(name: string, args: readonly ShellWord[], frame: Placed): boolean {
    if (frame.active.includes(name)) return false;
    const { scope } = frame;
    const inside = { ...frame, active: [...frame.active, name] };
    const alias = scope.aliases.get(name);
    const body = scope.functions.get(name);
    if (alias !== undefined) {
      const commands = readCommands(alias.text);
      const withArgs = commands.map((command, index) =>
        index === commands.length - 1
          ? { ...command, words: [...command.words, ...args] }
          : command,
      );
      this.commands(withArgs, inside);
    } else if (body !== undefined) {
      const { positionals } = scope;
      scope.positionals = args;
      this.commands(body, inside);
      scope.positionals = positionals;
    }
    return alias !== undefined || body !== undefined;
  }

  #inner(reader: string, inner: Inner, frame: Placed): void {
    const scope = reader === 'eval' ? frame.scope : frame.scope.fork();
    if (inner.isElsewhere) scope.folder = 'system';
    if ('words' in inner) {
      // `xargs sudo rm` still gets its operands from `xargs`.
      const caller = frame.caller === 'xargs' ? frame.caller : reader;
      this.#words(inner.words, { ...frame, scope, caller });
      return;
    }
    const { script, positionals } = inner;
    if (positionals !== undefined) scope.positionals = positionals;
    this.events.push({ kind: 'script', reader, script, at: frame.at });
    const input = frame.input.filter((word) => word !== script);
    // `sh -c "$(cat <<END … END)"` runs the here-document.
    const text = /^\$\(cat <<.*\n([\s\S]*)\n.*\s*\)$/.exec(script.text)?.[1] ?? script.text;
    this.commands(readCommands(text), { ...frame, scope, input });
  }
}

/** Builtins that change what later commands mean. */
function remember({ name, args }: Call, scope: Scope): void {
  const operands = args.filter(({ text }) => !/^-./.test(text));
  if (/^(?:export|local|declare|readonly|typeset)$/.test(name))
    for (const word of operands) scope.assign(word);
  else if (name === 'read' || name === 'unset')
    for (const { text } of operands) scope.variables.delete(text);
  else if (name === 'shift')
    scope.positionals = scope.positionals?.slice(Number(args[0]?.text ?? 1));
  else if (name === 'cd' || name === 'pushd' || name === 'popd') {
    const place = placeOf(operands[0]?.text ?? '~', scope.folder);
    scope.folder = place === 'device' ? 'system' : place;
  } else if (name === 'alias')
    for (const word of operands) {
      const equals = word.text.indexOf('=');
      if (equals > 0) scope.aliases.set(word.text.slice(0, equals), sliceWord(word, equals + 1));
    }
}

function sourceOf({ redirections, feeder }: ShellCommand, scope: Scope): string | undefined {
  const file = redirections.find(({ operator }) => operator === '<')?.target;
  const words = file === undefined ? feeder?.words : [file];
  return words?.map((word) => scope.fill(word).text).join(' ');
}

/** Here-documents, here-strings and what `echo` or `printf` sends down a pipe. Undefined: it inherits its input. */
function inputOf(command: ShellCommand, scope: Scope): readonly ShellWord[] | undefined {
  const own = command.redirections.flatMap(({ operator, target, body }) => {
    const text = operator.endsWith('<<<') ? target : body;
    return text === undefined ? [] : [scope.fill(text)];
  });
  if (own.length > 0) return own;
  const { feeder } = command;
  if (feeder === undefined) return command.isPipedFrom ? [] : undefined;
  const [program, ...args] = feeder.words;
  if (program?.text !== 'echo' && program?.text !== 'printf')
    return /^(?:cat|envsubst|sed|tee)$/.test(program?.text ?? '') ? inputOf(feeder, scope) : [];
  const isQuoting = program.text === 'printf' && args[0]?.text.includes('%q') === true;
  const words = args.filter(({ text }) => !/^-[neE]+$/.test(text)).map((word) => scope.fill(word));
  const joined = joinWords(words, program.text === 'echo' ? ' ' : '\n');
  // Of the same length, so that the offsets of expansions stay valid.
  const text = joined.text.replaceAll('\\n', ' \n');
  return [{ ...joined, text, ...(isQuoting && { expansions: [] }) }];
}
