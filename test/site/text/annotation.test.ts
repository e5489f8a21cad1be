import { expect, test } from 'vitest';
import { dashboardLink, summaryHtml } from '../../../starlight/text/annotation.ts';
import { shippedRules } from '../support/project.ts';

test.each(shippedRules())(
  '$name is shown without template syntax, with a link to its dashboard',
  (rule) => {
    expect(summaryHtml(rule)).toMatch(/^[^{}$…]+$/);
    expect(dashboardLink(rule, [])?.href).toMatch(/\/d\/[\w-]+\?from=now-\w+&to=now$/);
  },
);
