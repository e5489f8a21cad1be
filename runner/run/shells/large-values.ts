// Keeps a step in another language from running without a value that is too large for its environment.
import type { Step } from '../../model/runbook.ts';
import { exportedBytesMax } from '../../shell/prelude.ts';

/** Returns the reason why the step must not run, if there is one. Bash and SQL steps get their values in other ways. */
export function refuseLargeValue(
  { language, code }: Step,
  variables: Readonly<Record<string, string>>,
): string | undefined {
  if (language === 'shell' || language === 'sql') return undefined;
  const [name] =
    Object.entries(variables).find(
      ([each, value]) => Buffer.byteLength(value) > exportedBytesMax && code.includes(each),
    ) ?? [];
  if (name === undefined) return undefined;
  const limit = exportedBytesMax.toLocaleString('en');
  return `\`${name}\` has more than ${limit} bytes, which a ${language} step cannot get in its environment, so the step has not run. Let a bash step write the value to a file`;
}
