// Reads what a command has printed, as an operator would.

/** `ran` has the exit `code`, and the `text` of both streams. */
export function readOutput({ code, text }) {
  const lines = text.split('\n').filter((line) => line !== '');
  const matches = (pattern) => lines.flatMap((line) => pattern.exec(line)?.slice(1) ?? []);
  const begun = matches(/^\[\d+\/\d+\] (.*)/);
  const hasStopped = begun.length > 0 || /The run has stopped|Interrupted (in|after)/.test(text);
  return {
    code,
    text,
    lines,
    listed: matches(/^ +\d+\. (.*)/),
    begun,
    hasPlan: lines.some((line) => line.startsWith('Plan: ')),
    hints: matches(/^hint: (.*)/),
    hasStopped,
    isRefusal: code !== 0 && !hasStopped && (code === 2 || /^refused: /m.test(text)),
    saysNothingToDo:
      /nothing to do|nothing has changed$|no data changes|already|\b0 snapshots/im.test(text),
  };
}

/** The warnings of a plan, which follow its tasks. */
export function listNotes({ lines, hasPlan }) {
  if (!hasPlan) return [];
  const plan = lines.slice(lines.findIndex((line) => line.startsWith('Plan: ')) + 1);
  return plan.filter((line) => !/^( |note: |warning: |Nothing has changed yet)/.test(line));
}

/** How many lost writes a plan admits. A plan may also say that it cannot count them. */
export function countLostWrites({ text }) {
  if (/There may be more|since the restore will be lost/i.test(text))
    return Number.POSITIVE_INFINITY;
  return [...text.matchAll(/(\d+) writes? to /g)].reduce(
    (sum, [, count]) => sum + Number(count),
    0,
  );
}

/** The commands that the hints advise: those that go `on`, and those that go `back`. */
export function readAdvice({ hints }, words) {
  const hint = hints.at(-1) ?? '';
  const quoted = [...hint.matchAll(/`engram-ops ([^`]+)`/g)]
    .map(([, command]) => command.match(/'[^']*'|\S+/g).map((word) => word.replaceAll("'", '')))
    .filter((command) => !/^doctor|^upgrade status|^node list/.test(command.join(' ')));
  const isSame = /same command|(command|it) again/.test(hint);
  const on = isSame ? [words] : quoted.slice(0, 1);
  const back = isSame ? quoted : quoted.slice(1);
  if (back.length > 0 || !hint.includes('--revert')) return { on, back };
  const opposite = words.includes('--revert')
    ? words.filter((word) => word !== '--revert')
    : [...words, '--revert'];
  return { on, back: [opposite] };
}
