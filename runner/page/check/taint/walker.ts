// Follows marked text through the commands of a step, into its functions and further shells. Nothing is run.
import {
  type Command,
  type CompoundCommand,
  parse,
  type Redirection,
  type SyntaxNode,
} from 'unbash';
import type { Inner } from '../shell/inner-commands.ts';
import {
  assign,
  calculate,
  type Expansion,
  expandFields,
  expandParts,
  expandWord,
  walkTest,
} from './expand.ts';
import { listInners, toWord } from './inners.ts';
import { isMarked, isOneMark } from './marks.ts';
import { applyProgram, checkOptions, checkSource } from './programs.ts';
import type { Shell } from './shell.ts';

interface Frame {
  readonly shell: Shell;
  readonly input: string;
  readonly depth: number;
}

const deepest = 24;
/** Functions that call each other twice would otherwise take exponential time. */
const mostInnerCalls = 20_000;

/** Changes `shell` as the step would. Its marks note the first injection. */
export function walkCode(code: string, shell: Shell): void {
  new Walker().walk(parse(code), { shell, input: '', depth: 0 });
}

/** Each method returns what the commands print, as far as it is known. */
class Walker {
  #innerCalls = 0;

  walk(node: SyntaxNode | undefined, frame: Frame): string {
    const { shell } = frame;
    switch (node?.type) {
      case undefined:
        return '';
      case 'Script':
      case 'CompoundList':
        return node.commands.map(({ command }) => this.walk(command, frame)).join('');
      case 'AndOr': {
        const [first, ...rest] = node.commands;
        return this.walk(first, frame) + this.#walkMaybe(rest, frame);
      }
      case 'Pipeline':
        return node.commands.reduce(
          (input, each) => this.#walkMaybe([each], { ...frame, input }),
          frame.input,
        );
      case 'Command':
        return this.#redirect(node.redirects, frame, (inner) => this.#walkCommand(node, inner));
      case 'Redirected':
        return this.#redirect(node.redirects, frame, (inner) => this.walk(node.command, inner));
      case 'Function':
        shell.functions.set(node.name.value, node.body);
        return '';
      case 'Coproc':
      case 'Subshell':
        return this.walk(node.body, { ...frame, shell: shell.fork() });
      default:
        return this.#walkCompound(node as CompoundCommand, frame);
    }
  }

  #walkCompound(node: CompoundCommand, frame: Frame): string {
    const { shell } = frame;
    const context = this.#makeContext(frame);
    switch (node.type) {
      case 'If':
        return [...[node, ...node.elif].map((part) => [part.clause, part.then]), [node.else]]
          .map((nodes) => this.#walkMaybe(nodes, frame))
          .join('');
      case 'Case':
        expandWord(node.word, context);
        return node.items.map(({ body }) => this.#walkMaybe([body], frame)).join('');
      case 'While':
        return this.#walkMaybe([node.clause, node.body], frame);
      case 'For':
      case 'Select': {
        const list = node.wordlist?.map((word) => {
          const text = expandWord(word, context);
          return word.text.includes('"') ? text : shell.marks.split(text);
        });
        shell.set(node.name.value, (list ?? shell.get('@') ?? []).filter(isMarked).join('') || '_');
        return this.#walkMaybe([node.body], frame);
      }
      case 'ArithmeticFor':
        for (const part of [node.initialize, node.test, node.update]) calculate(part, context);
        return this.#walkMaybe([node.body], frame);
      case 'ArithmeticCommand':
        calculate(node.expression, context);
        return '';
      case 'TestCommand':
        walkTest(node.expression, context);
        return '';
      default:
        return this.walk(node.body, frame);
    }
  }

  #walkMaybe(nodes: readonly (SyntaxNode | undefined)[], frame: Frame): string {
    return frame.shell.branch(() => nodes.map((node) => this.walk(node, frame)).join(''));
  }

  #makeContext(frame: Frame): Expansion {
    const { shell } = frame;
    return { shell, substitute: (script) => this.walk(script, { ...frame, shell: shell.fork() }) };
  }

  #redirect(
    redirects: readonly Redirection[],
    frame: Frame,
    walk: (frame: Frame) => string,
  ): string {
    const { files, marks } = frame.shell;
    const context = this.#makeContext(frame);
    let { input } = frame;
    let output: string | undefined;
    for (const redirect of redirects) {
      if (redirect.type === 'HereDoc') {
        const { parts, text } = redirect.body;
        marks.check(text, 'document', 'bash');
        input = parts
          ? expandParts(parts, 'double', context)
          : marks.settle(text, redirect.delimiter?.quoted ? 'single' : 'double');
        continue;
      }
      const { operator, descriptor } = redirect;
      const target = expandWord(redirect.target, context);
      if (operator === '<<<') input = target;
      else if (operator === '<') input = files.get(target) ?? '';
      else if (descriptor === undefined) output = target;
      if (operator === '>') files.delete(target);
    }
    const printed = walk({ ...frame, input });
    if (output === undefined) return printed;
    if (!/^(?:\/dev\/null|\d)$/.test(output)) frame.shell.append(output, printed);
    return '';
  }

  #walkCommand({ name, prefix, args }: Command, frame: Frame): string {
    const context = this.#makeContext(frame);
    const isInteger =
      /^(?:declare|local|typeset)$/.test(name?.text ?? '') && /^-\w*i/.test(args[0]?.text ?? '');
    const words = [...(name ? [name] : []), ...args].flatMap((word) => {
      if (isInteger) frame.shell.integers.add(word.type === 'Word' ? word.text : word.name);
      if (word.type === 'Word') return expandFields(word, context);
      if (name?.text === 'alias' && word.value.type === 'Word')
        return `${word.name}=${expandWord(word.value, context)}`;
      assign(word, context);
      return [];
    });
    const run = (): string => {
      for (const each of prefix) if (each.type === 'Assignment') assign(each, context);
      // `$(< FILE)` prints the file.
      return name || prefix[0]?.type === 'Assignment' ? this.#call(words, frame) : frame.input;
    };
    return name && prefix.length > 0 ? frame.shell.branch(run) : run();
  }

  #call([program, ...args]: readonly string[], outer: Frame): string {
    if (program === undefined || outer.depth > deepest) return '';
    if (outer.depth > 0 && ++this.#innerCalls > mostInnerCalls) return '';
    const frame = { ...outer, depth: outer.depth + 1 };
    const { shell, input } = frame;
    if (isOneMark(program)) shell.marks.check(program, 'program', 'bash');
    if (shell.functions.has(program)) return this.#callFunction(program, args, frame);
    // An unknown `$SSH` is taken for what its name says, and any `$PREFIX` for a wrapper.
    const variable = isOneMark(program)
      ? shell.marks.list(program)[0]?.name
      : /^\$\{?(\w+)\}?$/.exec(program)?.[1];
    const name = variable?.toLowerCase() ?? program.replace(/^.*\//s, '');
    const call = { name, args, input };
    if (name === 'alias') defineAliases(args, shell);
    checkSource(call, shell);
    const printed = applyProgram(call, shell);
    const inners =
      listInners(program, call, shell) ?? (variable ? [{ words: args.map(toWord) }] : []);
    const [first] = inners;
    const script = first && 'script' in first ? first.script.text : '';
    checkOptions(call, script, shell);
    if (script !== '') shell.set('0', args[args.indexOf(script) + 1] ?? name);
    return inners.map((inner) => this.#enter(name, inner, frame)).join('') || printed;
  }

  #callFunction(name: string, args: readonly string[], frame: Frame): string {
    const { shell } = frame;
    const [body, positionals = []] = [shell.functions.get(name), shell.get('@')];
    // Within itself, the name means the program that the function wraps.
    shell.functions.delete(name);
    shell.set('@', ...args);
    const printed = this.#walkMaybe([body], frame);
    shell.set('@', ...positionals);
    if (body) shell.functions.set(name, body);
    return printed;
  }

  #enter(reader: string, inner: Inner, frame: Frame): string {
    if ('words' in inner)
      return this.#call(
        inner.words.map(({ text }) => text),
        frame,
      );
    const shell = /^(?:eval|source|\.)$/.test(reader) ? frame.shell : frame.shell.fork();
    const { marks } = shell;
    if (inner.positionals) shell.set('@', ...inner.positionals.map(({ text }) => text));
    const script = marks.copy(inner.script.text, () => ({ reader }));
    const input = inner.script.text === frame.input ? '' : frame.input;
    const printed = this.walk(parse(script), { ...frame, shell, input });
    // A mark that the walk has not met is not known to be quoted.
    marks.settle(script, 'bare');
    if (isOneMark(script)) marks.check(script, 'script', reader);
    return printed;
  }
}

function defineAliases(definitions: readonly string[], shell: Shell): void {
  for (const text of definitions) walkCode(`${text.replace('=', '() { ')} "$@"\n}`, shell);
}
