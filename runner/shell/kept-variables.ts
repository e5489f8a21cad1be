// Reads the variables that a step has set from its shell. Teardown has a shell of its own, because that of the steps may
// be gone, and still has to find what they made, such as the folder in `WORK=$(mktemp -d)`.
import type { Session } from './session.ts';

export interface KeptVariable {
  readonly value: string;
  readonly isExported: boolean;
}

export type KeptVariables = ReadonlyMap<string, KeptVariable>;

/** Milliseconds. Takes less than one, but for a slow connection. */
const limitMs = 10_000;

/** Empty if the shell does not answer. */
export async function readVariables(
  names: readonly string[],
  session: Session,
): Promise<KeptVariables> {
  if (names.length === 0 || session.isLost) return new Map();
  const endingAtLimit = { kind: 'deadline', limit: 'attempt', limitMs } as const;
  const { ending, stdout } = await session.run({
    code: printText(names),
    line: 1,
    mode: 'once',
    limitMs,
    endingAtLimit,
  });
  if (ending.kind !== 'completed') return new Map();
  const fields = Buffer.from(stdout).toString().split('\0');
  const found = new Map<string, KeptVariable>();
  // The first field of four is whatever a process of an earlier step has printed meanwhile.
  for (let at = 1; at + 2 < fields.length; at += 4) {
    const [name = '', flags = '', value = ''] = fields.slice(at, at + 3);
    found.set(name, { value, isExported: flags.includes('x') });
  }
  return found;
}

/** Four fields for each variable: nothing, name, flags of `declare`, value. Leaves `$?` as the step has left it. */
function printText(names: readonly string[]): string {
  const each = names.map(
    (name) =>
      `[[ -z \${${name}+x} ]] || { __rb_v=$(builtin declare -p ${name}); __rb_v=\${__rb_v#declare -}; builtin printf '%s\\0' '' ${name} "\${__rb_v%% *}" "$${name}"; }`,
  );
  return `${each.join('; ')}; [[ $- == *e* ]] || ( builtin exit $__rb_r )`;
}
