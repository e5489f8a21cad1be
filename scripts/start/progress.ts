// The lines that `npm start` prints while it works.
import { styleText } from 'node:util';

/** Shows the seconds on a terminal until `work` ends. It passes a function that prints a line above them. */
export async function showSeconds<Value>(
  work: (print: (line: string) => void) => Promise<Value>,
): Promise<Value> {
  const begin = performance.now();
  const seconds = (): string => formatSeconds(performance.now() - begin);
  const show = (text: string) => process.stdout.isTTY && process.stdout.write(`\r\x1b[2K${text}`);
  const timer = setInterval(() => show(styleText('dim', `  … ${seconds()}`)), 1000);
  const print = (line: string): void => {
    show('');
    console.log(line);
  };
  try {
    return await work(print);
  } finally {
    clearInterval(timer);
    show('');
  }
}

/** The test point of a whole runbook, as in `ok 1 - Add a node (add.md) # time=2400.000ms`. Those of steps are indented. */
const testPoint = /^(not )?ok \d+ - (.*) \(\S+\) # (?:time=([\d.]+)ms|SKIP (.*))$/;

/** Returns the result of a runbook for a line of the runner's TAP, if that line has one. */
export function formatResult(tapLine: string): string | undefined {
  const [, not, title, ms, skip] = testPoint.exec(tapLine) ?? [];
  if (title === undefined) return undefined;
  if (skip !== undefined) return `${styleText('yellow', '-')} ${title}  ${skip}`;
  return `${not ? styleText('red', '✗') : styleText('green', '✓')} ${title}  ${styleText('dim', formatSeconds(Number(ms)))}`;
}

function formatSeconds(ms: number): string {
  return `${Math.round(ms / 1000)} s`;
}
