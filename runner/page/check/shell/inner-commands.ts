// Programs that run other commands: `sudo`, `ssh`, `xargs`, `sh -c`, `kubectl exec` and their like.
import { readOptions } from './program.ts';
import { joinWords, sliceWord } from './scope.ts';
import type { ShellWord } from './word.ts';

export interface Call {
  /** Without its folder. */
  readonly name: string;
  readonly args: readonly ShellWord[];
  /** Its standard input, as far as the page spells it out. */
  readonly input: readonly ShellWord[];
  /** Where else its standard input comes from: the file, or the command before the pipe. */
  readonly source?: string | undefined;
  /** The program that runs it, such as `xargs`. Absent: a shell. */
  readonly caller?: string | undefined;
}

/** A program with its arguments, or text that a shell reads. `isElsewhere`: not in the page's folder. */
export type Inner = { readonly isElsewhere?: boolean } & (
  | { readonly words: readonly ShellWord[] }
  | { readonly script: ShellWord; readonly positionals?: readonly ShellWord[] }
);

interface Wrapper {
  /** Short and long options that take a value. */
  readonly letters: string;
  readonly long?: string;
  /** Number of operands before the command. */
  readonly skip?: number;
  readonly isElsewhere?: true;
}

const wrappers = new Map<string, Wrapper>(
  Object.entries({
    sudo: { letters: 'CDghpRrTtUu', long: 'user group chdir host prompt' },
    doas: { letters: 'Cu' },
    runuser: { letters: 'gGu', long: 'user group' },
    gosu: { letters: '', skip: 1 },
    env: { letters: 'Cu', long: 'chdir unset' },
    nohup: { letters: '' },
    setsid: { letters: '' },
    retry: { letters: 'dt' },
    time: { letters: 'fo' },
    nice: { letters: 'n', long: 'adjustment' },
    ionice: { letters: 'cn', long: 'class classdata' },
    taskset: { letters: '', skip: 1 },
    stdbuf: { letters: 'ioe' },
    exec: { letters: 'a' },
    command: { letters: '' },
    builtin: { letters: '' },
    busybox: { letters: '' },
    timeout: { letters: 'ks', long: 'kill-after signal', skip: 1 },
    flock: { letters: 'Ew', long: 'timeout', skip: 1 },
    sshpass: { letters: 'dfpP' },
    'systemd-run': { letters: 'EMpu', long: 'unit property uid', isElsewhere: true },
    chroot: { letters: '', skip: 1, isElsewhere: true },
    nsenter: { letters: 'GSt', long: 'target', isElsewhere: true },
    xargs: { letters: 'adEILnPs', long: 'max-args max-procs delimiter', isElsewhere: true },
  }),
);

const shells = /^(?:ba|da|z|k|a)?sh$/;
const containerExec: Wrapper = { letters: 'euw', long: 'env env-file user workdir index', skip: 1 };
const sshLetters = 'BbcDEeFIiJLlmOopPQRSWw';

/** The programs that run one command on many hosts, which their options name. */
const parallelShells = new Map<string, Wrapper>(
  Object.entries({
    pdsh: { letters: 'fFglMRtuwxX' },
    pssh: {
      letters: 'eghHloOptxX',
      long: 'errdir extra-arg extra-args host hosts option outdir par timeout user',
    },
    clush: {
      letters: 'fgloORstuwxX',
      long: 'command_timeout connect_timeout fanout group hostfile options user worker',
    },
  }),
);

/** Undefined if the program is not known to run others. */
export function innerOf(call: Call): readonly Inner[] | undefined {
  const { name, args, input } = call;
  if (name === 'command' && /^-[vV]/.test(args[0]?.text ?? '')) return [];
  if (name === 'eval') return [{ script: joinWords(args, ' ') }];
  if (name === 'trap') return behind(args, { letters: '' }).slice(0, 1).map(asScript);
  if (shells.test(name)) return ofShell(call);
  if (name === 'ssh' || parallelShells.has(name)) return ofSsh(call);
  if (name === 'watch' || name === 'parallel')
    return [{ script: joinWords(behind(args, { letters: 'jn' }), ' '), isElsewhere: true }];
  if (name === 'find') return ofFind(args);
  if (/^(?:su|runuser|flock|script)$/.test(name)) {
    const script = optionValue(args, /^(?:-[a-z]*c|--command)$/);
    if (script !== undefined && !args.some(({ text }) => shells.test(text)))
      return [{ script, isElsewhere: name === 'su' }];
    if (name === 'su') return script === undefined ? elsewhere(input) : elsewhere([script]);
  }
  const split = name === 'env' && /^(?:-S|--split-string)$/.test(args[0]?.text ?? '');
  if (split) return [{ script: joinWords(args.slice(1), ' ') }];
  const wrapper = wrappers.get(name);
  if (wrapper === undefined) return ofTool(call);
  const words = behind(args, wrapper);
  if (name === 'sudo' && words.length === 0) return elsewhere(input);
  return [{ words, isElsewhere: wrapper.isElsewhere === true }];
}

/** The value of the first option that matches, written as the next word or behind `=`. */
export function optionValue(args: readonly ShellWord[], option: RegExp): ShellWord | undefined {
  for (const [index, word] of args.entries()) {
    if (option.test(word.text)) return args[index + 1];
    const equals = word.text.indexOf('=');
    if (equals > 0 && option.test(word.text.slice(0, equals))) return sliceWord(word, equals + 1);
  }
  return undefined;
}

function asScript(script: ShellWord): Inner {
  return { script };
}

function elsewhere(scripts: readonly ShellWord[]): readonly Inner[] {
  return scripts.map((script) => ({ script, isElsewhere: true }));
}

/** The command behind a wrapper's own options, operands and `NAME=value`. */
function behind(args: readonly ShellWord[], wrapper: Wrapper): readonly ShellWord[] {
  const words = listOperands(args, wrapper);
  const first = words.findIndex(({ text }) => !/^(?:\w+=|-$|\d+$)/.test(text));
  return first < 0 ? [] : words.slice(first);
}

/** The words behind a wrapper's own options and operands. */
function listOperands(
  args: readonly ShellWord[],
  { letters, long = '', skip = 0 }: Wrapper,
): readonly ShellWord[] {
  const options = { long: long.split(' ').map((name) => `--${name}`), stop: true };
  const rest = readOptions(args, letters, options).operands.slice(skip);
  // Options may also follow the host or the container.
  return skip === 0 ? rest : readOptions(rest, letters, options).operands;
}

function ofShell({ args, input }: Call): readonly Inner[] {
  const { names, operands } = readOptions(args, 'oO', { stop: true });
  if (names.has('-n')) return [];
  const [script, , ...positionals] = operands;
  if (names.has('-c')) return script === undefined ? [] : [{ script, positionals }];
  if (script !== undefined && script.text !== '-' && !names.has('-s')) return [];
  return input.map((text) => ({ script: text, positionals: operands }));
}

/** `ssh` joins its operands with spaces, and a shell on the host reads the result. */
function ofSsh({ name, args, input }: Call): readonly Inner[] {
  // An unknown, unquoted `$OPTIONS` is not the host.
  const given = args.filter(
    ({ text }) => !/^\$\{?\w*(?:OPT|FLAG|ARG)\w*(?:\[@\])?\}?$/i.test(text),
  );
  const words = listOperands(given, parallelShells.get(name) ?? { letters: sshLetters, skip: 1 });
  return elsewhere(words.length === 0 ? input : [joinWords(words, ' ')]);
}

/** `{}` stands for the first folder that is searched. */
function ofFind(args: readonly ShellWord[]): readonly Inner[] {
  return args.flatMap(({ text }, index) => {
    if (!/^-(?:exec|ok)(?:dir)?$/.test(text)) return [];
    const end = args.findIndex((word, at) => at > index && /^[;+]$/.test(word.text));
    const words = args.slice(index + 1, end < 0 ? undefined : end);
    const [folder, second] = args;
    const found = /^[-(!]/.test(second?.text ?? '') ? folder : undefined;
    return [{ words: words.map((word) => (word.text === '{}' ? (found ?? word) : word)) }];
  });
}

/** `TOOL … exec … -- COMMAND` of any tool, and the forms of container tools and Ansible. */
function ofTool({ name, args, input }: Call): readonly Inner[] | undefined {
  if (name === 'ansible') {
    const module = optionValue(args, /^(?:-m|--module-name)$/)?.text ?? 'command';
    const script = optionValue(args, /^(?:-a|--args)$/);
    return script && /(?:shell|command|raw)$/.test(module) ? elsewhere([script]) : undefined;
  }
  if (/^(?:echo|printf|grep|git|man)$/.test(name)) return undefined;
  const verb = args.findIndex(({ text }) => /^(?:exec|ssh|rsh|debug)$/.test(text));
  if (verb < 0) return undefined;
  const rest = args.slice(verb + 1);
  const isJoined = args[verb]?.text === 'ssh';
  const script = isJoined ? optionValue(rest, /^(?:-c|--command)$/) : undefined;
  if (script !== undefined) return elsewhere([script]);
  const dashes = rest.findIndex(({ text }) => text === '--');
  const isContainer = /^(?:docker|podman|nerdctl|crictl)(?:-compose)?$/.test(name);
  if (isContainer) return [{ words: behind(rest, containerExec), isElsewhere: true }];
  const isKnown = /^(?:kubectl|oc|ip)$/.test(name);
  if (dashes < 0 && !isKnown) return undefined;
  const words = dashes < 0 ? behind(rest, { letters: 'cn', skip: 1 }) : rest.slice(dashes + 1);
  if (!isJoined) return [{ words, isElsewhere: true }];
  return elsewhere(words.length === 0 ? input : [joinWords(words, ' ')]);
}
