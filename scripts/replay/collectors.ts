// Identifies the code that collects the facts of `doctor`. A replay skips that code, so it must not change unnoticed.
import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';

/** All that stands between a host or a node and the saved facts. */
export const collectorPatterns = [
  'ops/commands/doctor/collect/*.ts',
  'ops/commands/doctor/measure.ts',
  'host/model/disk-usage.ts',
  'host/network/*.ts',
  'ops/checks/comparison/{compare,figures,hosts,outliers}.ts',
  'ops/checks/condition/{look,metrics,prometheus,watch}.ts',
  'host/shell/sections.ts',
];

/** Comments, types and layout do not count, because they cannot change a fact. */
export function digestCollectors(
  readSource = (file: string) => readFileSync(file, 'utf8'),
): string {
  const hash = createHash('sha256');
  for (const file of globSync(collectorPatterns).sort()) {
    const options = { loader: 'ts', minifyWhitespace: true, legalComments: 'none' } as const;
    hash.update(transformSync(readSource(file), options).code);
  }
  return hash.digest('hex').slice(0, 16);
}
