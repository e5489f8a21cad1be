// An SQL step shows its query below its values. The text for a shell is in its details, and psql has a button of its own.
import { composeForPsql, listPsqlValues } from '../../../runner/incident/log/index.ts';
import { setCopiedText, showAroundCode } from '../command.ts';
import type { StepView } from './step-view.ts';

export function startSql(view: StepView): void {
  const { group, page } = view;
  const [step] = view.steps;
  const button = group.querySelector<HTMLElement>('.for-psql');
  if (button === null) return;
  button.hidden = composeForPsql(step, view.offer) === undefined;
  page.watch(() => {
    const { needs, values, command } = view.offer;
    const { missing } = command;
    const above = missing.length > 0 ? [] : listPsqlValues(step, needs, values);
    // Copying nothing would leave the previous command in the clipboard.
    const refusal = `\\warn 'Nothing was run. The runbook needs a value for ${missing.join(', ')}.'`;
    setCopiedText(
      button,
      missing.length > 0 ? refusal : (composeForPsql(step, view.offer)?.text ?? ''),
    );
    showAroundCode(group, above, []);
    group.querySelector('.shell-form')?.replaceChildren(command.text);
  });
}
