// Samples against what a real psql prints for generated values. The server says which values are less than others.
import { execa } from 'execa';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { judgeStep } from '../../../runner/judge/judge-step.ts';
import { block, observe, stepsOf } from '../../support/judge-page.ts';
import { needsPostgresql, startPostgresql } from '../../support/postgresql.ts';
import { firstSeed } from '../../support/seeds.ts';

const draw = <T>(values: fc.Arbitrary<T>, numRuns = 40) =>
  fc.sample(values, { seed: firstSeed, numRuns });

function judge(below: string, stdout: string) {
  const [step] = stepsOf(block('sql risk=read-only', 'SELECT 1;') + below);
  if (step === undefined) throw new Error('The page has no step');
  return judgeStep(step, observe({ stdout }), {});
}

const signed = (max: number) => fc.oneof(fc.constant(0), fc.integer({ min: -max, max }));
const intervals = fc
  .tuple(signed(30), signed(40), signed(200), signed(3_600_000_000))
  .map(
    ([months, days, hours, micros]) =>
      `make_interval(0, ${months}, 0, ${days}, ${hours}, 0, ${micros / 1e6})`,
  );
const moments = fc
  .tuple(fc.integer({ min: -2_000_000_000, max: 2_000_000_000 }), signed(999_999))
  .map(([seconds, micros]) => `to_timestamp(${seconds} + ${micros / 1e6})`);
const sizes = fc
  .tuple(fc.integer({ min: -8000, max: 8000 }), fc.nat(5))
  .map(([amount, power]) => `pg_size_pretty(trunc(${amount} * 1024::numeric ^ ${power}))`);
const zones = fc.constantFrom('UTC', 'Asia/Kolkata', 'America/St_Johns', 'Africa/Monrovia');
const words = fc.constantFrom('a', 'night', 'ops', '42', 'größe', '世界');
const texts = fc
  .array(fc.tuple(fc.constantFrom(' ', '  ', '   ', '\n'), words), { minLength: 1, maxLength: 3 })
  .map((parts) => parts.flat().join('').trim());

describe(`with the seed ${firstSeed}`, needsPostgresql, () => {
  let server: Awaited<ReturnType<typeof startPostgresql>>;
  beforeAll(async () => {
    server = await startPostgresql();
  }, 120_000);
  afterAll(() => server?.stop());

  /** Returns what psql prints for each script. */
  async function print(scripts: readonly string[]): Promise<readonly string[]> {
    const input = scripts.map((script) => `${script};\n\\echo ====\n`).join('');
    const env = { ...server.env, PGCLIENTENCODING: 'UTF8' };
    const { stdout } = await execa('psql', ['-Xq', '-v', 'ON_ERROR_STOP=1'], { env, input });
    return stdout.split(/^====\n?/m).slice(0, -1);
  }

  /** Returns the same for several lists of scripts, with one start of psql. */
  async function printEach(lists: readonly (readonly string[])[]) {
    const outputs = [...(await print(lists.flat()))];
    return lists.map((scripts) => outputs.splice(0, scripts.length));
  }

  test.for([
    ['duration', 'an interval', intervals, 'a < b'],
    ['timestamp', 'a time with its zone', moments, 'a < b'],
    ['timestamp', 'a time without a zone', moments.map((time) => `${time}::timestamp`), 'a < b'],
    ['bytes', 'a size', sizes, 'pg_size_bytes(a) < pg_size_bytes(b)'],
  ] as const)('`<%s>` reads %s, and orders it as the server does', async (given) => {
    const [type, , values, isLess] = given;
    const outputs = await print(
      (await draw(fc.tuple(zones, values, values))).map(
        ([zone, a, b]) =>
          `SET timezone = '${zone}'; SELECT a, b, ${isLess} AS less FROM (SELECT ${a} a, ${b} b) pair`,
      ),
    );
    for (const output of outputs) {
      const [, , row = ''] = output.split('\n');
      const [a, b, less] = row.split('|').map((cell) => cell.trim());
      const sample = (cell: string) =>
        block('text expect', '...', ` ${cell} | <${type}> | <boolean>`, '(1 row)');
      expect(judge(sample(`<A ${type}>`), output).captured, output).toEqual({ A: a });
      const { outcome } = judge(sample(`<${type} below ${b}>`), output);
      expect(outcome, output).toBe(less === 't' ? 'pass' : 'fail');
      const rows = `| If it shows | Then |\n| --- | --- |\n| \`<${type} below ${b}>\` | Done |\n| anything else | Stop |\n`;
      expect(judge(rows, output).row, output).toBe(less === 't' ? 0 : 1);
    }
  });

  test('a size is a multiple of 1,024, also in a limit that has the same unit', async () => {
    const [output = ''] = await print(['SELECT pg_size_pretty(20 * 1073741824::bigint)']);
    const holds = (limit: string) =>
      judge(block('text expect', '...', ` <bytes ${limit}>`, '(1 row)'), output).outcome === 'pass';
    const limits = ['below 20GiB', 'at least 20GiB', 'at most 20GB', 'at least 21474836480'];
    expect(limits.filter(holds)).toEqual(limits.slice(1));
  });

  const rowsOf = (rows: readonly (readonly [string, number])[]) =>
    `SELECT * FROM (VALUES ${rows.map(([text, number]) => `('${text}', ${number})`).join()}) rows (team, n)`;
  const tables = fc.array(fc.tuple(texts, fc.nat(2000)), { minLength: 1, maxLength: 4 });

  test('the width of a column does not count, and a blank inside a cell does', async () => {
    const wide = ['the widest of all these texts', 1_000_000_000] as const;
    const scripts = (await draw(tables)).map((rows) => {
      const spaced = rows.map(([text, n]) => [text.replace(' ', '  '), n] as const);
      return [rows, [...rows, wide], spaced].map(rowsOf);
    });
    for (const [own = '', wider = '', other = ''] of await printEach(scripts)) {
      const sample = block('text expect', own.replace(/\(\d+ rows?\)\s*$/, '...'));
      expect(judge(sample, wider).reason, `${own}${wider}`).toBeUndefined();
      expect(judge(sample, other).outcome, `${own}${other}`).toBe(own === other ? 'pass' : 'fail');
    }
  });

  test('an unordered sample takes the same rows in any order, and no others', async () => {
    const row = fc.tuple(fc.constantFrom('a', 'b'), fc.nat(1));
    const rows = fc.array(row, { minLength: 2, maxLength: 3 });
    const scripts = (await draw(fc.tuple(rows, rows))).map(([left, right]) => {
      const [a, b] = [rowsOf(left), rowsOf(right)];
      const difference = `(${a} EXCEPT ALL ${b}) UNION ALL (${b} EXCEPT ALL ${a})`;
      return [a, `${a} ORDER BY 1 DESC, 2 DESC`, b, difference];
    });
    for (const [own = '', sorted = '', other = '', difference = ''] of await printEach(scripts)) {
      const sample = block('text expect unordered', own);
      expect(judge(sample, sorted).reason).toBeUndefined();
      const isSame = difference.includes('(0 rows)');
      expect(judge(sample, other).outcome, `${own}${other}`).toBe(isSame ? 'pass' : 'fail');
    }
  });
});
