// Looks up the verb of a call in the table of tools.
import type { RecognisedChange } from '../../../model/runbook.ts';
import type { Call } from '../shell/inner-commands.ts';
import { optionsOf } from '../shell/known-options.ts';
import { readOptions } from '../shell/program.ts';
import type { ShellWord } from '../shell/word.ts';
import { destructive, gravest, mutating, type Recogniser, textsOf } from './change.ts';
import { verbTools } from './verb-table.ts';

const tools = verbTools.map((tool) => {
  const verbs = (list: string): RegExp =>
    new RegExp(`^(?:${list})(?= |$)`, tool.ignoresCase && 'i');
  return {
    names: new RegExp(`^(?:${tool.names})$`),
    mutating: verbs(tool.mutating),
    destructive: tool.destructive === undefined ? undefined : verbs(tool.destructive),
    unless: tool.unless === undefined ? undefined : new RegExp(`^(?:${tool.unless})$`),
    localGroups: tool.localGroups === undefined ? undefined : verbs(tool.localGroups),
    isAnywhere: tool.isAnywhere === true,
  };
});

export const verbChange: Recogniser = (given) => {
  const call = withoutGroup(given);
  const tool = tools.find(({ names }) => names.test(call.name));
  if (tool === undefined || isExempt(call)) return undefined;
  if (phrasesOf(call, false).some((phrase) => tool.localGroups?.test(phrase))) return undefined;
  const lines = call.name.endsWith('-cli')
    ? call.input.flatMap(({ text }) => text.split('\n'))
    : [];
  return gravest(
    [...phrasesOf(call, tool.isAnywhere), ...lines].map((phrase): RecognisedChange | undefined => {
      const destroys = tool.destructive?.exec(phrase.trim())?.[0];
      if (destroys !== undefined) return destructive(`${given.name} ${destroys}`);
      const changes = tool.mutating.exec(phrase.trim())?.[0];
      return changes === undefined ? undefined : mutating(`${given.name} ${changes}`);
    }),
  );
};

/** Whether a listed tool has an option with which it changes nothing, as in `apt-get -s remove`. */
export function isExempt(given: Call): boolean {
  const call = withoutGroup(given);
  const tool = tools.find(({ names }) => names.test(call.name));
  const last = call.args.at(-1);
  // `aws` has no `--help`, and shows its manual for this last word.
  if (call.name === 'aws' && last?.text === 'help' && !mayBeValue(last, call)) return true;
  return textsOf(call).some((text) => tool?.unless?.test(text));
}

/** Whether an operand stands behind an option that may take a value, or is a variable that may have options. */
export function mayBeValue(word: ShellWord, { args }: Call): boolean {
  return word.text.startsWith('$') || /^-[^=]+$/.test(args[args.indexOf(word) - 1]?.text ?? '');
}

/** `docker compose up` is read as `docker-compose up`, and `k3s kubectl` as `kubectl`. */
function withoutGroup(call: Call): Call {
  const { name, args } = call;
  const [first] = optionsOf(call).operands;
  const rest = first === undefined ? [] : args.slice(args.indexOf(first) + 1);
  if (first?.text === 'compose') return { ...call, name: `${name}-compose`, args: rest };
  if (first?.text === 'kubectl' && /^(?:k3s|k0s|microk8s|minikube)$/.test(name))
    return { ...call, name: 'kubectl', args: rest };
  return name === 'oc' ? { ...call, name: 'kubectl' } : call;
}

/**
 * The operands from each place where the verb may be. An operand behind an option may be that option's value, and a
 * variable may hold options, so the next operand is tried too.
 */
function phrasesOf(call: Call, isAnywhere: boolean): readonly string[] {
  const { args } = call;
  const { operands } = call.name === 'docker' ? readOptions(args, '') : optionsOf(call);
  const phrases: string[] = [];
  for (const [index, word] of operands.slice(0, 12).entries()) {
    const words = operands.slice(index, index + 4);
    phrases.push(words.map(({ text }) => text).join(' '));
    const isDoubtful = mayBeValue(word, call);
    if (!isAnywhere && (!isDoubtful || looking.test(word.text))) break;
    if (!isDoubtful && /^(?:list|describe|show)$/.test(word.text)) break;
  }
  return phrases;
}

/** Verbs that only look: what follows them is a name, even if it reads like a verb. */
const looking = /^(?:get|describe|status|show|list|logs?|auth|explain|help|exec|diff|plan)$/i;
