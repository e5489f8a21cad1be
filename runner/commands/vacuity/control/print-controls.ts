// Prints the control runs: a line for each, then each Outcome that passes without its page, and the totals.
import pc from 'picocolors';
import { count } from '../../../report/format-time.ts';
import { safeLine } from '../../../report/safe-lines.ts';
import { shortenLine } from '../../../report/shorten.ts';
import type { VacuityControl, VacuityDocument } from '../../../report/vacuity-schema.ts';

export function formatControl(control: VacuityControl, color: boolean): string {
  const { bold, dim, green, red, yellow } = pc.createColors(color);
  const reason = shortenLine(safeLine(control.reason));
  const [mark, text] = {
    'can-fail': [green('✓'), `step \`${control.step}\` fails without the page`],
    vacuous: [red('✗'), red('passes without the page')],
    'not-examined': [yellow('!'), `${yellow('no verdict:')} ${reason}`],
    exempt: [dim('-'), `exempt: ${reason}`],
  }[control.result];
  return `${mark} ${bold('control')}  ${dim(safeLine(control.scenario))}  ${text}${control.reused ? dim('  reused') : ''}\n`;
}

export function formatControlFindings(
  controls: readonly VacuityControl[],
  color: boolean,
): readonly string[] {
  const { bold, cyan, dim, red, yellow } = pc.createColors(color);
  return controls.flatMap(({ result, scenario, line, reason, stderr = '' }) => {
    const file = safeLine(scenario);
    if (result === 'vacuous')
      return `${bold(`${file}:${line}`)} ${red('vacuous')} Unexpected Outcome that passes without the page
  ${cyan('hint:')} check that the cause is gone, or that the work is done; if nothing should change, say why in \`scenario.unchanged\``;
    if (result !== 'not-examined') return [];
    const last = stderr.split('\n').filter(Boolean).slice(-3);
    return [
      `${yellow('no verdict')}  ${cyan(file)}  ${safeLine(reason)}`,
      ...last.map((text) => dim(`  ${shortenLine(safeLine(text))}`)),
    ].join('\n');
  });
}

export function formatControlTotals(
  { canFail, vacuous, notExamined, exempt }: NonNullable<VacuityDocument['controlTotals']>,
  color: boolean,
): string {
  const { bold, dim, green, red, yellow } = pc.createColors(color);
  const mark = vacuous > 0 ? red('✗') : notExamined > 0 ? yellow('!') : green('✓');
  const list = [
    vacuous > 0 ? red(`${vacuous} vacuous`) : '',
    notExamined > 0 ? yellow(`${notExamined} without a verdict`) : '',
    canFail > 0 ? green(`${canFail} failed without the page, as expected`) : '',
    exempt > 0 ? `${exempt} exempt` : '',
  ].filter((text) => text !== '');
  const scope = count(canFail + vacuous + notExamined + exempt, 'scenario');
  return `${mark} ${bold(`controls: ${list.join('; ')}`)}  ${dim(scope)}`;
}
