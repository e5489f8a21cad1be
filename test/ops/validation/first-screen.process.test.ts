// @module-tag full
// What a reader of the report sees without scrolling.
import { readFileSync } from 'node:fs';
import { chromium } from 'playwright';
import { expect, onTestFinished, test } from 'vitest';
import { reportPage } from '../../../ops/validation/html/page.ts';
import { reportSchema } from '../../../ops/validation/report.ts';
import { chromiumPath } from '../../../scripts/processes/chromium-path.ts';
import { requirePrograms } from '../../support/needs.ts';
import { mostlyWaived } from '../support/reports.ts';

test('the kind of cluster, the limits and the signature are on the first screen', async () => {
  const real = reportSchema.parse(
    JSON.parse(readFileSync('public/validation-report.json', 'utf8')),
  );
  requirePrograms(chromiumPath);
  const browser = await chromium.launch({ executablePath: chromiumPath });
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.setContent(
    reportPage({
      ...mostlyWaived,
      // As it is seen from the operator's host.
      cluster: { ...real.cluster, test_hosts: null },
      signature: { by: 'ops', at: mostlyWaived.updated_at },
    }),
  );
  for (const text of [
    'Signed by',
    'This is a test cluster',
    'instead of 100,000',
    '33 of 33 questions',
  ]) {
    const box = await page.getByText(text).boundingBox({ timeout: 10_000 });
    expect(box && box.y + box.height, text).toBeLessThanOrEqual(900);
  }
});
