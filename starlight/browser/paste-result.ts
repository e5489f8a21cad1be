// Judges pasted output, and shows what follows from it. Loaded on first use.
import { loadJudge, type PastedStep, type PastedVerdict } from '../../runner/browser.ts';
import { element, withCode } from './dom.ts';
import { outputIn } from './pasted-output.ts';
import type { StepData } from './step-data.ts';
import { flaw, type PageValues, type Values } from './values.ts';

/** More would block the page. */
const charactersMax = 1_000_000;

export async function judgeText(
  check: PastedStep,
  text: string,
  command: readonly string[],
  values: Values,
): Promise<PastedVerdict> {
  if (text.length > charactersMax) throw new Error('It is longer than a million characters.');
  return (await loadJudge()).judgePasted(check, outputIn(text, command), values);
}

export function showVerdict(
  result: HTMLElement,
  { problems }: PastedVerdict,
  row: HTMLElement | undefined,
): void {
  const say = (lead: string, ...rest: readonly (Node | string)[]) =>
    result.append(element('p', {}, element('strong', {}, lead), ' ', ...rest));
  // A row may well be bad news, so it is not green.
  result.dataset['verdict'] = problems.length > 0 ? 'failed' : row ? '' : 'passed';
  result.dataset['captures'] = row?.dataset['captures'] ?? '';
  if (problems.length > 0) say('Not as expected.', ...withCode(`${problems.join('. ')}.`));
  else if (row === undefined) say('Your output is as expected.');
  else {
    row.ariaCurrent = 'true';
    const action = row.lastElementChild?.cloneNode(true);
    say(
      'Next:',
      ...(action?.childNodes ?? []),
      action?.textContent === 'Return' ? ' to the step that led you here, and run it again.' : '',
    );
  }
}

/** Returns a line about each value. One that is refused also removes the old one, which would be wrong now. */
export function takeValues(
  { captured }: PastedVerdict,
  { secrets = [] }: StepData,
  page: PageValues,
): readonly Node[] {
  return Object.entries(captured).map(([name, value]) => {
    if (secrets.includes(name))
      return element('p', {}, `${name} is a secret: set it in your shell.`);
    const reason = flaw(value, page.parameters.find((each) => each.name === name) ?? { name });
    page.set({ [name]: reason === undefined ? value : '' });
    const words =
      reason === undefined
        ? ['Later commands use ', element('code', {}, `${name}=${value}`)]
        : withCode(`${name} was not filled in: ${reason}`);
    return element('p', {}, ...words, '.');
  });
}
