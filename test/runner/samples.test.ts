// Whole document in, exact report out. `UPDATE=1 npm test -- runner/samples` writes the reports anew.
import { existsSync, readdirSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { config as ownConfig } from '../../runbook.config.ts';
import { checkAcrossFiles } from '../../runner/authoring/check/across-files.ts';
import { checkAlerts } from '../../runner/authoring/check/alerts.ts';
import { checkLooseEnds } from '../../runner/authoring/check/loose-ends.ts';
import { checkUsage } from '../../runner/authoring/check/usage.ts';
import { diagnosticCodes, readLayout } from '../../runner/index.ts';
import type { OptionalSettings } from '../../runner/page/check/check-optional.ts';
import { readAlertNames } from '../../runner/project/alerts/alert-rules.ts';
import { loadPages } from '../../runner/project/pages/load-pages.ts';
import { runOptionalChecks } from '../../runner/project/pages/optional-checks.ts';
import { formatDiagnostic } from '../../runner/results/report/code-frame.ts';
import { optionsOf } from '../../runner/servers/lsp/page-reader.ts';
import { requirePrograms } from '../support/needs.ts';

const folder = join(import.meta.dirname, 'samples');
const samples = readdirSync(folder);
const upkeep: Readonly<Record<string, OptionalSettings>> = {
  'upkeep-required-key': { requiredKeys: ['owner'] },
  'upkeep-review-overdue': { reviewIntervalDays: 180 },
};

async function report(sample: string): Promise<string> {
  const cwd = join(folder, sample);
  const files = [{ path: 'page.md', absolute: join(cwd, 'page.md') }];
  const { template } = optionsOf(sample.startsWith('template-') ? ownConfig : {});
  const alerts = existsSync(join(cwd, 'rules.yml')) && {
    alerts: readAlertNames(['rules.yml'], cwd) ?? new Set<string>(),
  };
  const locales = existsSync(join(cwd, 'en')) ? ['en', 'root'] : ['root'];
  const config = sample.startsWith('site-') ? { site: { folder: '.', locales } } : {};
  const loaded = await loadPages(files, {
    cwd,
    env: {},
    site: readLayout(config, cwd),
    within: [cwd],
    ...(template && { template }),
    ...alerts,
  });
  const across = checkAcrossFiles({ ...loaded, settings: { config, folder: cwd } }, cwd);
  const linked = {
    rules: ['*.yaml'],
    folder: '.',
    url: 'https://sre.example/',
    generator: sample === 'alerts-missing-title' ? 'starlight' : 'hugo',
  } as const;
  const links = checkAlerts(
    { config: sample.startsWith('alerts-') ? { alerts: linked } : {}, folder: cwd },
    cwd,
  );
  if (sample === 'optional-shellcheck') requirePrograms('shellcheck');
  const rules = { [sample.replace(/^optional-/, 'check/')]: 'warning' } as const;
  const asked = upkeep[sample];
  const optional = await runOptionalChecks(
    loaded,
    { rules, ...asked },
    process.env,
    expect.unreachable,
  );
  const usage = { 'dbctl drain <node>': ['--within <time>'], 'dbctl undrain <node>': [] };
  const calls = await checkUsage({ ...loaded, settings: { config: { usage }, folder: cwd } });
  const diagnostics = [
    ...optional,
    ...loaded.diagnostics,
    ...across,
    ...links.diagnostics,
    ...calls,
    ...checkLooseEnds({ ...loaded, settings: { config, folder: cwd } }),
  ];
  if (diagnostics.length === 0) return 'no diagnostics\n';
  return diagnostics
    .map((diagnostic) => {
      const source =
        loaded.sources.get(diagnostic.file) ?? links.sources.get(diagnostic.file) ?? '';
      return `${formatDiagnostic(diagnostic, source, { color: false })}\n`;
    })
    .join('\n');
}

describe('a sample page', () => {
  test.each(samples)('%s gets the report that stands beside it', async (sample) => {
    const path = join(folder, sample, 'expected.txt');
    const actual = await report(sample);
    if (process.env['UPDATE'] === '1') await writeFile(path, actual);
    expect(actual).toBe(await readFile(path, 'utf8'));
  });
});

describe('the list of diagnostic codes', () => {
  test('has a sample for every code, and no sample shows another', async () => {
    const reports = await Promise.all(samples.map(report));
    const shown = reports.flatMap((text) =>
      [...text.matchAll(/ {2}((?:parse|check|plan)\/[a-z0-9-]+)$/gm)].map(([, code]) => code),
    );
    expect([...new Set(shown)].toSorted()).toEqual(Object.keys(diagnosticCodes).toSorted());
  });

  test('gives every code a severity and a sentence', () => {
    for (const [code, { severity, meaning }] of Object.entries(diagnosticCodes)) {
      expect(code).toMatch(/^(parse|check|plan)\/[a-z0-9]+(-[a-z0-9]+)*$/);
      expect(['error', 'warning']).toContain(severity);
      expect(meaning).toMatch(/^[A-Z`].+\.$/);
    }
  });
});
