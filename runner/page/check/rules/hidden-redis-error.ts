import { type CheckedPage, codeSpan, saysWhatComesOut, type Violation } from '../rule.ts';
import type { Call } from '../shell/inner-commands.ts';

/** These modes have an exit code of their own. */
const ownMode = /^(?:-e|--(?:cluster|pipe|rdb|scan|bigkeys|memkeys|latency|stat|version|help))/;

/** `redis-cli` prints an error of the server like any other answer, and exits with 0. */
export function* hiddenRedisError({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, events } of traces) {
    // The error would differ from the output that the page expects, and nothing has been changed.
    if (step.risk === 'read-only' && saysWhatComesOut(step)) continue;
    for (const event of events) {
      if (event.kind !== 'call' || !hidesErrors(event.call)) continue;
      yield {
        code: 'check/hidden-redis-error',
        span: codeSpan(lines, step, event.at),
        message: `Unexpected \`${event.call.name}\` without \`-e\`, expected an error of the server to fail the step`,
        hint: `write \`${event.call.name} -e\``,
      };
    }
  }
}

function hidesErrors({ name, args }: Call): boolean {
  return /^(?:redis|valkey)-cli$/.test(name) && !args.some(({ text }) => ownMode.test(text));
}
