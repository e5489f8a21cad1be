// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Draws shell programs from a grammar. For each numbered command, it says which failures must stop the step there.
import { createSeededRandom, randomInteger } from '../../../cluster/io/random.ts';

/** The ways in which a command can fail. `no` is a silent exit code 1, and each other code comes with a message. */
export const failures = ['no', '1', '2', '127', '255'];

/** The words that call each kind of command. `pgrep` and `pidof` are known to say no with 1. */
const callers = {
  program: 'act',
  'remote program': 'ssh db1 act',
  question: 'pgrep',
  'remote question': 'ssh -p 22 db1 pgrep',
  'question behind sudo': 'sudo -u app pgrep',
};

/** Returns the failures that stop a step, by the list in the reference. */
function listStops(place, kind) {
  if (place === 'plain') return failures;
  if (place === 'handled' || place === 'waived') return [];
  if (kind === 'question behind sudo' && place !== 'tested') return ['1', '2', '127', '255'];
  if (kind.includes('question')) return ['2', '127', '255'];
  if (place === 'asked' || place === 'discarded') return failures;
  return place === 'negated' || kind === 'remote program' ? ['127', '255'] : ['127'];
}

/** Bash code for both shells. `$FAILING` and `$HOW` say which command fails, and each call is noted in `$CALLS`. */
export const commands = `
act() {
  echo "$*" >> "$CALLS"
  [[ $1 == "$FAILING" ]] || return 0
  [[ $HOW == no ]] && return 1
  echo "command $1 is jammed" >&2
  return "$HOW"
}
pgrep() { act "$@"; }
pidof() { act "$@" && return 1; }
sudo() { "\${@:3}"; }
ssh() { echo 'Authorized use only.' >&2; [[ $1 != -p ]] || shift 2; "\${@:2}"; }
refuse() { act "$@" && return 1; }
produce() { act "$@" && cat "$DATA/$2"; }
consume() { local input; input=$(cksum); echo "$1 $input" >> "$CALLS"; }
download() { produce "$@"; local code=$?; return $((code == 141 ? 23 : code)); }
`;

/** The large file does not fit into a pipe, so its writer is killed when the reader has seen enough. */
export const data = {
  small: 'Ready\nsteady\n',
  large: `Ready\n${'steady as it goes\n'.repeat(20_000)}`,
};

/**
 * Returns the code, and for each command's number the failures that must stop it. `lastCalls` names the calls that still
 * follow such a failure: another attempt of a loop, or the reader of a pipe.
 */
export function drawProgram(seed, isOldBash = false) {
  const random = createSeededRandom(seed);
  const pick = (choices) => choices[randomInteger(random, choices.length)];
  const onlyReads = pick([true, false]);
  const stops = new Map();
  const lastCalls = new Map();
  const definitions = [];
  /** Bash 4.4 itself needs a semicolon after `((…))` and `[[ … ]]`. */
  const gap = isOldBash ? '; ' : '';

  const call = (words, kind, place, ...args) => {
    stops.set(stops.size + 1, listStops(place, kind));
    return [words, stops.size, ...args].join(' ');
  };
  const act = (place, ...args) => call('act', 'program', place, ...args);
  const ask = (place) => {
    const kind = pick(Object.keys(callers));
    return call(callers[kind], kind, place);
  };
  const produce = (place, name = 'produce') =>
    call(name, 'program', place, pick(['small', 'large']));
  /** Like curl, `download` has a code of its own for a closed pipe. */
  const download = (place) => produce(place, pick(['produce', 'download']));

  /** Nothing stops a step inside a command that `|| true` follows. */
  const within = (place, inner) => (place === 'waived' ? place : inner);
  /** Whoever looks at the exit code of several commands sees only that of the last. */
  const above = (place) => (place === 'discarded' ? place : within(place, 'plain'));
  /** Bash discards the exit code of a substitution, and of a command before a pipe. */
  const discarded = (place) => (onlyReads ? within(place, 'discarded') : above(place));
  const beforeAnd = (place) => (place === 'plain' ? 'asked' : place);

  const list = (place, depth) => {
    const count = depth > 2 ? 0 : randomInteger(random, 2);
    const first = Array.from({ length: count }, () => statement(above(place), depth + 1));
    return [...first, ask(place)].join(pick(['; ', '\n']));
  };
  /** A reserved word may follow a compound command without a semicolon, and a parenthesis needs no blank. */
  const body = (place, depth) =>
    pick([
      () => ` ${list(place, depth)}; `,
      () => `\n${list(place, depth)}\n`,
      () => `( ${list(place, depth + 1)} )`,
      () => ` {${body(place, depth + 1)}} `,
      () =>
        ` if ${pick([`[[ -d / ]] ${gap}`, `((1))${gap}`, '{ true; } '])}then ${ask(place)}; fi `,
      () => ` case a in a)${body(place, depth + 1)}esac \\\n`,
      () => ` for ((once = 0; once < 1; once++)) do ${act(above(place))}; done `,
    ])();
  /** Bash 5.2 itself cannot run a substitution in which a semicolon follows a here-document. */
  const listInSubstitution = (place, depth) => {
    const text = list(place, depth);
    return /<<END|case /.test(text) ? ask(place) : text;
  };
  const define = (place, depth) => {
    const text = body(place, depth);
    definitions.push(`task${definitions.length}() {${text}}`);
    return `task${definitions.length - 1}`;
  };
  const command = (place, depth) =>
    pick([
      () => ask(place),
      () => act(place, '"two words"', '>/dev/null'),
      () => define(place, depth),
      () => `{${body(place, depth)}}`,
      () => `( ${list(place, depth)} )`,
    ])();
  const condition = (place, depth) => {
    const [tested, unseen] = [within(place, 'tested'), within(place, 'discarded')];
    return pick([
      () => body(tested, depth + 1),
      () => ` ${command(tested, depth)}; `,
      () => ` ${call('refuse', 'program', tested)}; `,
      () => ` ! ${ask(tested)}; `,
      () => ` ${ask(tested)} && ${call('pidof', 'question', tested)}; `,
      () => ` ${download(unseen)} | grep -q ${pick(['Ready', 'absent'])}; `,
      () => ` ${command(unseen, depth + 1)} | grep -q absent; `,
      () => ` [ -z "$(${download(unseen)} | head -n 1)" ]; `,
    ])();
  };
  const substitution = (place, depth) =>
    pick([
      () => `$( ${listInSubstitution(discarded(place), depth)})`,
      () => `$(${download(discarded(place))} | ${pick(['head -n 1', 'wc -l'])})`,
      () => `$(cat <<TEXT | wc -l\ntext\nTEXT\n)`,
      () => `\`${ask(discarded(place))}\``,
      () => `\${UNSET:-$(${ask(discarded(place))})}`,
    ])();
  /** Returns the command that was drawn last, and notes that a loop calls it a second time before the step stops. */
  const twice = (text) => {
    lastCalls.set(stops.size, `${stops.size}`);
    return text;
  };
  /** The reader has already started, so it must get all that bash would give it. */
  const feed = (place) => {
    const source = produce(discarded(place));
    const reader = `reader-of-${stops.size}`;
    lastCalls.set(stops.size, reader);
    const first = pick([source, `${source} | sort`, `echo "head $(${source} | tail -n 1)"`]);
    const text = `${first}; echo middle; for once in 1; do cat "$DATA/small"; done`;
    return pick([
      () => `{ ${text}; } | consume ${reader}`,
      () => `( ${text} ) | cat | consume ${reader}`,
      () => `consume ${reader} < <(${text})`,
      () => {
        definitions.push(`task${definitions.length}() { ${text}; }`);
        return `task${definitions.length - 1} | consume ${reader}`;
      },
    ])();
  };
  /** An error stops the step only if the loop ends with it. */
  const loop = (place) =>
    pick([
      () => `for try in 1 2; do ${twice(ask(within(place, 'tested')))} && break; done`,
      () => `for try in 1 2; do if ${twice(ask(within(place, 'tested')))}; then break; fi done`,
      () =>
        `for try in 1 2; do ${twice(download(within(place, 'discarded')))} | grep -q Ready && break; done`,
      () => `for try in 1 2; do ((try == 2)) && break; ${ask('handled')} && break; done`,
      () => `tries=0; until ((tries++)) || ${ask('handled')}; do :; done`,
      () => `while ${call('pidof', 'question', within(place, 'tested'))}; do :; done`,
      () => `while ${produce(within(place, 'discarded'))} | grep -q absent; do :; done`,
      () => `until [ -z "$(${ask(within(place, 'discarded'))})" ]; do :; done`,
      () => `tries=0; while((tries++ < 1))${gap}do :; done`,
    ])();

  /** The commands that it ends with succeed, unless they are made to fail. */
  const statement = (place, depth) =>
    pick([
      () => command(place, depth),
      () => `${command(beforeAnd(place), depth)} && ${act(place)}`,
      () => `${call('pidof', 'question', beforeAnd(place))} && ${act(place)}; ${act(place)}`,
      () => `true | ${define(beforeAnd(place), depth + 1)} && ${act(place)}`,
      () => `${command(within(place, 'tested'), depth)} || ${act(place)}`,
      () => `${command(within(place, 'handled'), depth)} || ${act(place, '$?')}`,
      () => `${command('waived', depth)} || true`,
      () => `${ask(within(place, 'tested'))} && ${ask(within(place, 'tested'))} || ${act(place)}`,
      () => `${ask('handled')}; ${act(place, '$?')}`,
      () => `${act(onlyReads ? 'handled' : place)}; echo $?`,
      () => `! ${call('refuse', 'program', within(place, 'negated'))}`,
      () => `${act(place, 'word')}; ${act(place, '$_')}`,
      () => `${produce('handled')} | wc -l; ${act(place, '"${PIPESTATUS[*]}"')}`,
      () => `if${condition(place, depth)}then${body(place, depth + 1)}else ${act(place)}; fi`,
      () => `if ${ask('handled')}; then :; else ${act(place, '$?')}; fi`,
      () => `case b in a) ${act(place)};; b) ${list(place, depth)};; esac`,
      () => `for item in 1 2; do${body(above(place), depth)}done`,
      () => `${loop(place)}; ${act(place)}`,
      () => `${loop(place)}; ${act(place)}`,
      () => `${feed(place)}; ${act(place)}`,
      () => `${feed(place)}; ${act(place)}`,
      () => `{ ${act(discarded(place))}; echo middle; ${act(discarded(place))}; } | wc -l`,
      () => `while read -r line; do ${act(above(place), '"$line"')}; done < "$DATA/small"`,
      () =>
        `${(onlyReads ? download : produce)(discarded(place))} | ${pick(['head', 'tail'])} -n 1`,
      () => `${produce(discarded(place))} | sort -r | head -n 1 && ${act(place)}`,
      () => act(place, `"${substitution(place, depth)}"`),
      () => `VALUE=${substitution(place, depth)}; ${act(place, '"$VALUE"')}`,
      () => `export VALUE="${substitution(place, depth)}"; ${act(place, '"$VALUE"')}`,
      () => `for item in ${substitution(place, depth)} last; do ${act(above(place))}; done`,
      () =>
        `{ ${act(above(place))} <<END${depth}\n${substitution(above(place), depth)}\nEND${depth}\n${act(place)}\n}`,
      () => `head -n 1 <(${download(discarded(place))})`,
      () => `[[ -d /absent && -n $(${act('plain')}) ]] || ${act(place)}`,
      () => `eval '${act(above(place))}; ${act(place)}'`,
      () => `${command(within(place, 'plain'), depth)} & wait`,
      () => `${produce(within(place, 'plain'))} | tail -n 1 & wait`,
    ])();

  const statements = Array.from({ length: 1 + randomInteger(random, 2) }, () =>
    statement('plain', 1),
  );
  const code = [...definitions, ...statements, 'act end'].join('\n');
  return { code, onlyReads, stops, lastCalls };
}
