// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Draws shell programs from a grammar. For each numbered command, it says which failures must stop the step there.
//
// A command can fail in two ways: with an `error`, which has a message, or with a silent `no`.
import { createSeededRandom, randomInteger } from '../../../cluster/io/random.ts';

/** For each kind of place, the failures that stop a step. */
const stoppedBy = {
  plain: ['error', 'no'],
  asked: ['error'],
  'inside a handled command': ['error'],
  'discarded in a handled command': ['error'],
  handled: [],
};

/** Bash code for both shells. `$FAILING` and `$HOW` say which command fails, and each call is noted in `$CALLS`. */
export const commands = `
act() {
  echo "$*" >> "$CALLS"
  [[ $1 == "$FAILING" ]] || return 0
  [[ $HOW == no ]] && return 1
  echo "command $1 is jammed" >&2
  return "$HOW"
}
refuse() { act "$@" && return 1; }
produce() { act "$@" && cat "$DATA/$2"; }
`;

/** The large file does not fit into a pipe, so its writer is killed when the reader has seen enough. */
export const data = {
  small: 'Ready\nsteady\n',
  large: `Ready\n${'steady as it goes\n'.repeat(20_000)}`,
};

/** Returns the code, and for each command's number the failures that must stop it. */
export function drawProgram(seed) {
  const random = createSeededRandom(seed);
  const pick = (choices) => choices[randomInteger(random, choices.length)];
  const onlyReads = pick([true, false]);
  const stops = new Map();
  const definitions = [];

  const call = (name, place, ...args) => {
    stops.set(stops.size + 1, stoppedBy[place]);
    return [name, stops.size, ...args].join(' ');
  };
  const act = (place, ...args) => call('act', place, ...args);
  const produce = (place) => call('produce', place, pick(['small', 'large']));

  /** Whoever looks at the exit code of several commands sees only that of the last. */
  const above = (place) => {
    if (onlyReads || place === 'plain' || place.startsWith('discarded')) return place;
    return place === 'asked' ? 'plain' : 'inside a handled command';
  };
  /** Bash discards the exit code of a substitution, and of a command before a pipe. */
  const discarded = (place) => {
    if (place === 'plain' || place === 'asked') return onlyReads ? 'asked' : 'plain';
    return onlyReads ? 'inside a handled command' : 'discarded in a handled command';
  };
  const beforeAnd = (place) => (place === 'plain' ? 'asked' : place);

  const list = (place, depth) => {
    const count = depth > 2 ? 0 : randomInteger(random, 2);
    const first = Array.from({ length: count }, () => statement(above(place), depth + 1));
    return [...first, act(place)].join(pick(['; ', '\n']));
  };
  /** Bash 5.2 itself cannot run a substitution in which a semicolon follows a here-document. */
  const listInSubstitution = (place, depth) => {
    const text = list(place, depth);
    return text.includes('<<END') ? act(place) : text;
  };
  const define = (place, depth) => {
    const body = list(place, depth);
    definitions.push(`task${definitions.length}() {\n${body}\n}`);
    return `task${definitions.length - 1}`;
  };
  const command = (place, depth) =>
    pick([
      () => act(place),
      () => act(place, '"two words"', '>/dev/null'),
      () => define(place, depth),
      () => `{ ${list(place, depth)}; }`,
      () => `( ${list(place, depth)} )`,
    ])();
  const condition = (depth) =>
    pick([
      () => command('handled', depth),
      () => call('refuse', 'handled'),
      () => `! ${act('handled')}`,
      () => `${act('handled')} && ${call('refuse', 'handled')}`,
      () => `${produce('handled')} | grep -q ${pick(['Ready', 'absent'])}`,
      () => `[ -z "$(${produce('inside a handled command')} | head -n 1)" ]`,
    ])();
  const substitution = (place, depth) =>
    pick([
      () => `$(${listInSubstitution(discarded(place), depth)})`,
      () => `$(${produce(discarded(place))} | ${pick(['head -n 1', 'wc -l'])})`,
      () => `$(cat <<TEXT | wc -l\ntext\nTEXT\n)`,
      () => `\`${act(discarded(place))}\``,
      () => `\${UNSET:-$(${act(discarded(place))})}`,
    ])();

  /** The commands that it ends with succeed, unless they are made to fail. */
  const statement = (place, depth) =>
    pick([
      () => command(place, depth),
      () => `${command(beforeAnd(place), depth)} && ${act(place)}`,
      () => `${call('refuse', beforeAnd(place))} && ${act(place)}; ${act(place)}`,
      () => `${command('handled', depth)} || ${act(place, '$?')}`,
      () => `${act('handled')} && ${act('handled')} || ${act(place)}`,
      () => `${act('handled')}; ${act(place, '$?')}`,
      () => `${act(place, 'word')}; ${act(place, '$_')}`,
      () => `${produce('handled')} | wc -l; ${act(place, '"${PIPESTATUS[*]}"')}`,
      () => `if ${condition(depth)}; then ${list(place, depth)}; else ${act(place, '$?')}; fi`,
      () => `case b in a) ${act(place)};; b) ${list(place, depth)};; esac`,
      () => `for item in 1 2; do ${list(above(place), depth)}; done`,
      () => `for try in 1 2; do ${act('handled')} && break; done; ${act(place)}`,
      () => `while read -r line; do ${act(above(place), '"$line"')}; done < "$DATA/small"`,
      () => `${produce(discarded(place))} | ${pick(['head -n 1', 'tail -n 1'])}`,
      () => `${produce(discarded(place))} | sort -r | head -n 1 && ${act(place)}`,
      () => act(place, `"${substitution(place, depth)}"`),
      () => `export VALUE="${substitution(place, depth)}"; ${act(place, '"$VALUE"')}`,
      () => `for item in ${substitution(place, depth)} last; do ${act(above(place))}; done`,
      () =>
        `{ ${act(above(place))} <<END${depth}\n${substitution(above(place), depth)}\nEND${depth}\n${act(place)}\n}`,
      () => `head -n 1 <(${produce(discarded(place))})`,
      () => `[[ -d /absent && -n $(${act('plain')}) ]] || ${act(place)}`,
      () => `eval '${act(above(place))}; ${act(place)}'`,
      () => `${command('plain', depth)} & wait`,
      () => `${produce(discarded('plain'))} | tail -n 1 & wait`,
    ])();

  const statements = Array.from({ length: 1 + randomInteger(random, 2) }, () =>
    statement('plain', 1),
  );
  const code = [...definitions, ...statements, 'act end'].join('\n');
  return { code, onlyReads, stops };
}
