// The folders of a fixture's `path` come first in its tests, and in no run on a target.
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseRunbook } from '../../../runner/page/parse/parse-runbook.ts';
import { type PlanOptions, planRun } from '../../../runner/plan/plan-run.ts';
import { findMissingStubs, provideEnvironment } from '../../../runner/run/shells/environment.ts';
import { pageOf, parsePage } from '../page/check/pages.ts';

const folder = mkdtempSync(join(tmpdir(), 'stubs-'));
const stubs = join(folder, '_fixtures', 'stubs');
mkdirSync(stubs, { recursive: true });
afterAll(() => rmSync(folder, { recursive: true }));

function parseFixture(path: string) {
  const text = `---\ntitle: Cloud\nfixture: { path: ["${path}"] }\n---\n`;
  return parseRunbook({ path: join(folder, '_fixtures', 'cloud.md'), text });
}

function plan(path: string, options: PlanOptions = {}) {
  const page = parsePage(pageOf([['bash risk=mutating', 'upload']], '  fixture: cloud'));
  return planRun(page, parseFixture(path).runbook, options);
}

test('a test finds the stubs first, and a run on a target does not find them', async () => {
  const readPath = async (options?: PlanOptions) =>
    (await provideEnvironment(plan('stubs', options), { PATH: '/tools', HOME: folder }, folder))[
      'PATH'
    ];
  expect(await readPath()).toBe(`${stubs}:/tools`);
  expect(await readPath({ target: { name: 'staging', prefix: [], env: {} } })).toBe('/tools');
});

test('a test does not start without its stubs', () => {
  expect(findMissingStubs(plan('stubs'))).toBeUndefined();
  expect(findMissingStubs(plan('stub'))).toMatch(/_fixtures\/stub` does not exist/);
});

test('a test does not start with a stub that the shell would pass over', () => {
  writeFileSync(join(stubs, 'answer.json'), '{}');
  writeFileSync(join(stubs, 'systemctl'), '#!/bin/sh\n');
  expect(findMissingStubs(plan('stubs'))).toContain(`chmod +x ${stubs}/systemctl`);
  chmodSync(join(stubs, 'systemctl'), 0o755);
  expect(findMissingStubs(plan('stubs'))).toBeUndefined();
});

test.each(['../bin', 'stubs/../../bin', '/usr/bin', '~/bin', 'a:b'])(
  'the folder `%s` is refused',
  (path) => {
    expect(parseFixture(path).diagnostics).toMatchObject([{ code: 'parse/invalid-value' }]);
  },
);
