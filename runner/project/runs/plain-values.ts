// Values from an assistant or an alert reach steps that run without approval, and a step may pass them to a second
// shell. So they must be plain text, unless the page says which values it takes.
import { UserError } from '../../errors.ts';
import type { Plan } from '../../model/plan.ts';
import { routedSteps } from '../../model/route.ts';
import type { Step } from '../../model/runbook.ts';

const syntax = /[^\p{L}\p{N}\p{M} _@%+=:,./-]/u;
const address = /\[[\da-f:.]*:[\da-f:.]*\]/gi;
const option = /(?:^| )-(?![\d.]+$)/;
const secondShell = /\b(?:ssh|eval|xargs|su|watch)\b|sh\s+-\w*c\b/;

/** `supplied` has the values of the target, which the team has written itself, like a default. */
export function refuseShellSyntax(
  { runbook, parameters, phases, route, alert }: Plan,
  supplied: Plan['parameters'] = {},
): void {
  const steps = [...phases, ...routedSteps(route)].flatMap((part) => part.steps);
  const own = runbook.runbook?.parameters ?? [];
  const linked = Object.values(route?.courses ?? {})
    .flatMap((course) => course.parameters)
    .filter(({ name }) => !own.some((each) => each.name === name));
  for (const { name, label = '', type, pattern, choices, default: usual } of [...own, ...linked]) {
    const value = parameters[name] ?? alert?.labels[label] ?? undefined;
    if (value === undefined || value === usual || value === supplied[name] || type === 'secret')
      continue;
    if (pattern !== undefined || choices !== undefined) continue;
    const found = syntaxIn(
      value,
      steps.some((step) => splits(step, name)),
    );
    if (found === undefined) continue;
    throw new UserError(
      `Unexpected ${found} in the value of \`${name}\`, expected plain text: a step could read it as part of a command`,
      `to allow such values, the page must give \`${name}\` a \`pattern\` or \`choices\``,
    );
  }
}

function syntaxIn(value: string, isSplit: boolean): string | undefined {
  const [character] = syntax.exec(value.replaceAll(address, '')) ?? [];
  if (character !== undefined) return `character ${JSON.stringify(character)}`;
  if (option.test(value)) return '`-` at the start of a word';
  return isSplit && value.includes(' ') ? 'blank' : undefined;
}

/** Whether a shell may split the value into words. */
function splits({ code }: Step, name: string): boolean {
  const use = new RegExp(`\\$\\{?${name}\\b`);
  return use.test(
    secondShell.test(code) ? code : code.replaceAll(/"(?:[^"\\$]|\\.|\$(?!\())*"/gs, ''),
  );
}
