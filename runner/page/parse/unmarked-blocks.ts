// Shell blocks without the word `run`, on a page with `run: marked`.
import type { SectionRole } from '../../model/runbook.ts';
import type { Report } from './diagnostics.ts';
import { type Fence, fenceLine } from './fence.ts';
import { looksLikeShell } from './language.ts';
import { builtInLanguages, isMarkedFence } from './step-block.ts';

const stepWord =
  /(?<=^|\s)(?:(?:name|risk|timeout|within|stays|every|exit|duration)(?==)|background(?=\s|$))/;

/** Whether the block is left out. Reports if its author seems to take it for a step. */
export function isLeftOut(fence: Fence, role: SectionRole, report: Report): boolean {
  if (isMarkedFence(fence)) return false;
  const info = fence.info.replaceAll(/"[^"]*"|'[^']*'/g, '');
  const isShell = looksLikeShell(fence.language);
  const isCode = isShell || builtInLanguages.has(fence.language);
  if (!isCode || /(?:^|\s)skip=/.test(info)) return isShell;
  const word = stepWord.exec(info)?.[0];
  if (word === undefined && (role === 'body' || !isShell)) return isShell;
  const where =
    word === undefined ? `in ${role === 'setup' ? 'Setup' : 'Teardown'}` : `with \`${word}\``;
  report(
    'parse/unmarked-step',
    fenceLine(fence),
    `Unexpected block ${where} but without \`run\`, expected \`${fence.language} run\`: it would not run`,
    'if it must not run, give the reason: `skip="…"`',
  );
  return true;
}
