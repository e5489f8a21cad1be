// What marks a page that `import` has written, and that its team has not yet made its own.
import type { Runbook } from './runbook.ts';

export const importedTag = 'imported';

export function isImported({ runbook }: Runbook): boolean {
  return runbook?.tags.includes(importedTag) === true;
}
