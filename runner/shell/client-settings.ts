// Reads and changes what tells the clients in a shell which system to talk to. It asks the shell, because that may be on
// another host, and it starts no program there.
import { clientVariables } from '../model/place.ts';
import { randomWord } from '../system/random-word.ts';
import { quoteForBash } from './quote.ts';
import { decodeBytes } from './raw-bytes.ts';
import type { Session } from './session.ts';
import { isExported, runQuietly, type ShellState } from './shell-state.ts';

/** Nothing in it is masked. */
export interface ClientSettings {
  /** Those of `clientVariables` that are exported, and not empty. */
  readonly variables: Readonly<Record<string, string>>;
  /** The texts of the files that `kubectl` would read, in its order. */
  readonly kubeConfigs: readonly string[];
}

/** Leaves `$?` as the last step has left it. */
const keepStatus = '[[ $- == *e* || $__rb_r == 0 ]] || ( builtin exit $__rb_r )';

/** Resolves to undefined if the shell does not answer. */
export async function readClientSettings(
  state: ShellState,
  session: Session,
): Promise<ClientSettings | undefined> {
  const mark = `@${randomWord()}@`;
  const prints = listKubeFiles(state)
    .map(quoteForBash)
    .map(
      (file) =>
        `__rb_v=; [[ -f ${file} && -r ${file} ]] && IFS= builtin read -r -d '' __rb_v <${file} || builtin true; builtin printf '%s' ${mark} "$__rb_v"`,
    );
  const code = [...prints, `__rb_v=; builtin printf '%s' ${mark}`, keepStatus].join('; ');
  const output = await runQuietly(code, session);
  if (output === undefined) return undefined;
  const variables = clientVariables.flatMap((name) => {
    const value = readExported(state, name);
    return value ? [[name, value] as const] : [];
  });
  return {
    variables: Object.fromEntries(variables),
    // Background jobs may have printed before and after it.
    kubeConfigs: output.split(mark).slice(1, -1).map(decodeBytes),
  };
}

/** Puts a kubeconfig before the shell's own, which stay as they are. It ends with the shell. */
export async function prependKubeConfig(
  text: string,
  state: ShellState,
  session: Session,
): Promise<void> {
  const file = `${session.scratch}/kube-${randomWord()}`;
  const others = quoteForBash(listKubeFiles(state).join(':'));
  const write = `builtin printf '%s\\n' ${quoteForBash(text)} >${file}`;
  await runQuietly(
    `( builtin umask 077; ${write} ) && builtin export KUBECONFIG=${file}:${others} || builtin true; ${keepStatus}`,
    session,
  );
}

function listKubeFiles(state: ShellState): readonly string[] {
  const named = readExported(state, 'KUBECONFIG').split(':').filter(Boolean);
  return named.length > 0 ? named : [`${readExported(state, 'HOME')}/.kube/config`];
}

function readExported(state: ShellState, name: string): string {
  return isExported(state, name) ? (state.values.get(name) ?? '') : '';
}
