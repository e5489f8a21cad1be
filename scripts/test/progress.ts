// The line of a stage: its progress while it runs on a terminal, then its result.
import { styleText } from 'node:util';
import type { Count, OnResult } from './count.ts';

/** `size`: how many results `run` will report. A failure is named as soon as it is known. */
export async function showStage(
  title: string,
  size: number,
  run: (onResult: OnResult) => Promise<Count>,
): Promise<Count> {
  const begin = performance.now();
  const time = (): string => `${Math.round((performance.now() - begin) / 1000)} s`;
  const isLive = process.stdout.isTTY && process.env['TERM'] !== 'dumb';
  const write = (text: string) => process.stdout.write(`${isLive ? '\r\x1b[2K' : ''}${text}`);
  const name = title.padEnd(27);
  let done = 0;
  const timer = setInterval(
    () =>
      write(styleText('dim', `… ${name} ${done} of ${size} done, ${time()}${isLive ? '' : '\n'}`)),
    isLive ? 1000 : 120_000,
  );
  const count = await run((id, { failed }) => {
    done += 1;
    if (failed > 0 && size > 1) write(`  ${styleText('red', '✗')} ${id}\n`);
  }).finally(() => clearInterval(timer));
  const { passed, failed, leftOut = [] } = count;
  const mark =
    failed > 0
      ? styleText('red', '✗')
      : passed > 0
        ? styleText('green', '✓')
        : styleText('yellow', '-');
  const figures = Object.entries({ passed, failed, 'left out': leftOut.length })
    .flatMap(([what, number]) => (number > 0 ? `${number} ${what}` : []))
    .join(', ');
  write(`${mark} ${name} ${figures || 'nothing to run'}  ${styleText('dim', time())}\n`);
  return count;
}
