// What `init --alerts` writes: for each alert, a page that hands over to a person, and a scenario that expects this.
import { join } from 'node:path';
import { stringify } from 'yaml';
import { UserError } from '../../errors.ts';
import { alertSlug } from '../../page/parse/alert-slug.ts';
import type { AlertRule } from '../../project/alerts/rule-file.ts';
import { fence, type Layout } from './first-lab.ts';
import type { FirstFile } from './first-pages.ts';

export function drafts(
  rules: readonly AlertRule[],
  { pages, tests }: Layout,
): readonly FirstFile[] {
  const odd = rules.find(({ name }) => !/^[A-Za-z_]\w*$/.test(name));
  if (odd)
    throw new UserError(
      `Unexpected alert ${JSON.stringify(odd.name)}, expected a name of letters, digits and \`_\``,
    );
  // One alert often has a rule for each severity.
  return [...Map.groupBy(rules, ({ name }) => alertSlug(name))].flatMap(([slug, same]) => {
    const alerts = [...new Set(same.map(({ name }) => name))];
    const labels = [...new Set(same.flatMap(labelsOf))];
    return [
      { path: join(pages, `${slug}.md`), text: page(alerts, labels) },
      { path: join(tests, `_scenarios/${slug}.md`), text: scenario(alerts, labels) },
    ];
  });
}

/** Those in its link, or else those that its texts name. */
function labelsOf({ runbookUrl = '', summary, description }: AlertRule): readonly string[] {
  const inLink = [...runbookUrl.matchAll(/[?&]([A-Za-z]\w*)=/g)];
  const found =
    inLink.length > 0
      ? inLink
      : [...`${summary} ${description}`.matchAll(/\$labels\.([A-Za-z]\w*)/g)];
  return found.flatMap(([, label]) => label ?? []);
}

function frontMatter(value: object): string {
  return `---\n${stringify(value)}---\n`;
}

function page(alerts: readonly string[], labels: readonly string[]): string {
  // The prefix keeps labels such as `path` and `user` from replacing variables of the shell.
  const nameOf = (label: string): string => `ALERT_${label.toUpperCase()}`;
  const parameters = Object.fromEntries(
    labels.map((label) => [
      nameOf(label),
      { description: `The alert's ${label}.`, example: 'example', label },
    ]),
  );
  const runbook = {
    risk: 'low',
    duration: '5m',
    prerequisites: [],
    rollback: 'Nothing to undo.',
    alerts,
    tags: ['draft'],
  };
  const values = labels.map((label) => ` ${label}=$${nameOf(label)}`).join('');
  return `${frontMatter({ title: `${alerts[0]} (draft)`, description: 'This runbook has no remedy yet.', runbook: { ...runbook, parameters } })}
## What this means

This page is a draft. Say here what is wrong, what users notice, how long it can wait, and what not to do.

## Steps

Replace this command with one that tells the causes apart, and add a row for each.

${fence('bash name=diagnose risk=read-only', `echo "no diagnosis for ${alerts[0]}${values}"`)}

| If it reports | Then |
| --- | --- |
| \`no diagnosis\` | [Escalate](#escalate) |

## Escalate

Call the owner of this alert.
`;
}

function scenario([alert]: readonly string[], names: readonly string[]): string {
  const labels = Object.fromEntries(names.map((label) => [label, 'example']));
  return `${frontMatter({ title: 'A draft without a cause', scenario: { fixture: 'lab', alert, labels, ends: 'escalated' } })}
This proves only that the page hands over to a person. Add a section Cause that makes the alert fire, set the labels, check
your system in the Outcome, and remove \`ends\`.

## Outcome

${fence('bash name=outcome risk=read-only', 'systemctl is-system-running')}

${fence('text expect', 'running')}
`;
}
