// The command line of the three test commands.
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { fullParts } from './parts.ts';
import type { Size } from './suite-run.ts';

export interface Options {
  readonly size: Size;
  readonly filters: readonly string[];
  readonly isStrict: boolean;
  /** `npm test` has just run, so the files that it runs whole are not repeated. */
  readonly skipsQuick: boolean;
  readonly seed: number;
  /** Undefined means all of them. */
  readonly parts: readonly string[] | undefined;
  readonly shard: { readonly index: number; readonly of: number };
}

const names = fullParts.map(({ name }) => name);
const usage = `Usage: npm test | npm run check | npm run test:full  [-- OPTION… FILTER…]

  npm test           the unit tests, one scenario, and a few tests with real processes
  npm run check      before a merge: linters, types, all recorded runs, machines and the browser
  npm run test:full  before a release: also the exhaustive tests, every scenario, coverage and mutants

  FILTER       only the files whose path contains it, which \`npm test\` hands straight to Vitest;
               \`pages\` checks the pages against the programs and the record
  --strict     fail if a test is left out because this system lacks something
  --no-tests   only the checks: format, types, boundaries, dead code, scripts, pages
  --seed N     for random inputs and clusters: a number, or \`new\` (default: 1)

For check:
  --skip-quick  do not repeat the files that \`npm test\` runs whole

For test:full:
  --shard I/N  only every Nth file or scenario of each part
  --part NAME  only this part; may be repeated:
               ${names.join(', ')}

Examples:
  npm test -- pages
  npm test -- runner/page/parse
  npm run test:full -- --part scenarios node-down
`;

/** Ends the process after help or a mistake. */
export function readOptions(args: readonly string[]): Options {
  if (args.includes('--help') || args.includes('-h')) {
    process.stdout.write(usage);
    process.exit(0);
  }
  try {
    return parseOptions(args);
  } catch (error) {
    process.stderr.write(`error: ${(error as Error).message}\n\n${usage}`);
    return process.exit(2);
  }
}

export function parseOptions(args: readonly string[]): Options {
  const [flag, text] = [{ type: 'boolean', default: false }, { type: 'string' }] as const;
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      ...{ check: flag, full: flag, strict: flag, 'no-tests': flag, 'skip-quick': flag },
      ...{ seed: text, shard: text, part: { ...text, multiple: true } },
    },
  });
  const { full, check, part, shard, seed, 'no-tests': onlyChecks } = values;
  if (!full && (part || shard)) throw new Error('--part and --shard belong to `npm run test:full`');
  if (values['skip-quick'] && !check) throw new Error('--skip-quick belongs to `npm run check`');
  const unknown = part?.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new Error(`There is no part \`${unknown}\``);
  return {
    size: full ? 'full' : check || onlyChecks ? 'check' : 'quick',
    filters: positionals,
    isStrict: values.strict,
    skipsQuick: values['skip-quick'],
    seed: parseSeed(seed),
    parts: onlyChecks ? ['checks'] : part,
    shard: parseShard(shard),
  };
}

function parseSeed(text = '1'): number {
  if (text === 'new') return randomInt(2, 1e8);
  if (/^[1-9]\d{0,7}$/.test(text)) return Number(text);
  throw new Error(`Unexpected seed \`${text}\`, expected \`new\` or a number from 1 to 99999999`);
}

function parseShard(text = '1/1'): Options['shard'] {
  const [, index = 0, of = 0] = /^(\d+)\/(\d+)$/.exec(text)?.map(Number) ?? [];
  if (index >= 1 && index <= of) return { index, of };
  throw new Error(`Unexpected shard \`${text}\`, expected one such as 2/4`);
}
