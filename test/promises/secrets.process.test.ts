// Output is masked once, and published only on request. `SEED=7` plants other secrets.
import { expect, test } from 'vitest';
import { reporters } from '../../runner/results/report/reporters.ts';
import { runCli } from '../runner/cli/run-cli.ts';
import { needsPrograms } from '../support/needs.ts';
import { firstSeed } from '../support/seeds.ts';
import { needed, parameter, secrets, unrecognizable } from './secrets/planted.ts';
import { findLeaks, readWritten } from './secrets/search.ts';
import { buildSite } from './secrets/site.ts';
import { openProject, pages, ways } from './secrets/ways.ts';

process.stdout.write(`The secrets are drawn with SEED=${firstSeed}\n`);

test('every command has a way here', async () => {
  const { stdout } = await runCli('/', ['--help']);
  const commands = stdout.match(/(?<=^ {2})[a-z][a-z-]*/gm);
  expect(commands?.toSorted()).toEqual(Object.keys(ways).toSorted());
});

const ownWays = Object.entries(ways).flatMap(([name, way]) =>
  typeof way === 'string' ? [] : { name, way },
);

test.for(ownWays)(
  '`runbook $name` lets no secret out',
  needsPrograms('script'),
  async ({ way }) => {
    const project = await openProject();
    await way(project);
    expect(findLeaks(project.collect(), secrets)).toEqual([]);
  },
);

test('no reporter lets a secret out, or hides what an operator needs', async () => {
  const { call, collect } = await openProject();
  const names = ['pretty', 'brief', 'json', 'junit', 'github', 'tap', 'markdown'];
  expect(Object.keys(reporters)).toEqual(names);
  const files = names.flatMap((name) => ['--reporter', `${name}:${name}.txt`]);
  await call(['run', ...pages, ...parameter, ...files], [1]);
  const written = collect();
  expect(Object.keys(written)).toEqual(expect.arrayContaining(names.map((name) => `${name}.txt`)));
  expect(findLeaks(written, secrets)).toEqual([]);
  for (const line of needed) expect(written['json.txt']).toContain(line);
});

test('unless the config asks for it, neither the record nor the site has any output', async () => {
  const { call, collect, folder } = await openProject();
  await call(['run', ...pages, ...parameter, '--report', '.runbook/report.json'], [1]);
  await call(['record', '.runbook/report.json']);
  const { 'runbook-record.json': record = '', '.runbook/.gitignore': ignored } = collect();
  const site = readWritten(await buildSite(folder));
  expect(ignored).toBe('*\n');
  expect(record).toContain('"outcome":"fail"');
  expect(Object.keys(site)).toEqual(expect.arrayContaining(['failing/index.html', 'failing.md']));
  expect(findLeaks({ record, ...site }, { ...secrets, ...unrecognizable })).toEqual([]);
});
