// The lines that `npm start` prints while it works.
import { styleText } from 'node:util';
import type { RunbookReport } from '../../runner/index.ts';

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

export function formatResult({
  title,
  scenario,
  outcome,
  reason,
  durationMs,
}: RunbookReport): string {
  const name = scenario ? `${title} › ${scenario.title}` : title;
  if (outcome === 'skip') return `${styleText('yellow', '-')} ${name}  ${reason}`;
  const mark = outcome === 'pass' ? styleText('green', '✓') : styleText('red', '✗');
  return `${mark} ${name}  ${styleText('dim', formatSeconds(durationMs))}`;
}

function formatSeconds(ms: number): string {
  return `${Math.round(ms / 1000)} s`;
}
