// Identifies the code that collects the facts of `doctor`. A replay skips that code, so it must not change unnoticed. The
// parsers of what hosts print are not among it, because a recording has their raw output.
import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';
import { secretFilePattern } from '../../runner/mask/secrets.ts';

/** All that stands between a host or a node and the saved facts. */
export const collectorPatterns = [
  'host/collect/{commands,examination}.ts',
  'host/shell/!(install|revert).sh',
  'host/shell/script.ts',
  'ops/client/recorder.ts',
  'ops/commands/doctor/collect/!(read-*).{sh,ts}',
  'ops/commands/doctor/{inspect,measure}.ts',
  'ops/checks/comparison/{compare,figures,hosts,outliers}.ts',
  'ops/checks/condition/{look,metrics,prometheus,watch}.ts',
];

function stripSource(file: string, source: string): string {
  if (file.endsWith('.sh')) return source.replace(/^\s*(?:#.*)?\n/gm, '');
  return transformSync(source, { loader: 'ts', minifyWhitespace: true, legalComments: 'none' })
    .code;
}

/** Comments, types and layout do not count, because they cannot change a fact. */
export function digestCollectors(
  readSource: (file: string) => string = (file) => readFileSync(file, 'utf8'),
): string {
  const hash = createHash('sha256').update(secretFilePattern);
  for (const file of globSync(collectorPatterns).sort())
    hash.update(stripSource(file, readSource(file)));
  return hash.digest('hex').slice(0, 16);
}
