// Parses the front matter and reports all problems with line and column.
import { isScalar, type YAMLMap } from 'yaml';
import type { ZodType } from 'zod';
import { editDistance } from '../../model/closest-word.ts';
import type { FixtureFacts, RunbookFacts, ScenarioFacts } from '../../model/runbook.ts';
import type { SourceSpan } from '../../model/source.ts';
import type { Report } from './diagnostics.ts';
import { fixtureFactsSchema, runbookFactsSchema } from './front-matter.ts';
import { type FrontMatterKey, reportIssue } from './front-matter-issues.ts';
import { FrontMatterYaml } from './front-matter-yaml.ts';
import { scenarioFactsSchema } from './scenario-schema.ts';

export interface FrontMatter {
  readonly title?: string;
  readonly runbook?: RunbookFacts;
  readonly fixture?: FixtureFacts;
  readonly scenario?: ScenarioFacts;
}

/** `lines`: the YAML between the `---` lines. `firstLine`: its first line number in the file. */
export function readFrontMatter(
  lines: readonly string[],
  firstLine: number,
  report: Report,
): FrontMatter {
  const yaml = new FrontMatterYaml(lines, firstLine);
  for (const { code, message, pos } of yaml.problems) {
    const text = message.replace(/^./, (letter) => letter.toLowerCase()).replace(/\.?$/, '');
    report(
      'parse/front-matter-syntax',
      yaml.span(pos[0], pos[1]),
      code === 'DUPLICATE_KEY'
        ? 'Unexpected second key of the same name, expected each key once'
        : `Unexpected YAML, expected it to parse: ${text}`,
    );
  }
  const root = yaml.root;
  if (root === undefined) return {};
  for (const key of ['example', 'default', 'choices'])
    yaml.keepAsWritten(['runbook', 'parameters', '*', key]);
  for (const key of ['with', 'labels', 'parameters']) yaml.keepAsWritten(['scenario', key, '*']);
  reportMisspelt(yaml, root, report);
  const runbook = readKey(yaml, 'runbook', runbookFactsSchema, unreadableRunbook, report);
  const fixture = readKey(yaml, 'fixture', fixtureFactsSchema, {}, report);
  // Other pages may use the key for a text of their own.
  const isScenario = runbook === undefined && yaml.value(['scenario'])?.constructor === Object;
  const scenario = isScenario
    ? readKey(yaml, 'scenario', scenarioFactsSchema, unreadableScenario, report)
    : undefined;
  const key = yaml.key(['fixture']);
  if ((runbook ?? scenario) !== undefined && fixture !== undefined && key !== undefined) {
    const owner = runbook === undefined ? 'scenario' : 'runbook';
    report(
      'parse/runbook-and-fixture',
      yaml.spanOf(key),
      `Unexpected \`fixture\` on a page with \`${owner}\`, expected one of them`,
      `to set the fixture of a ${owner}, indent the key below \`${owner}\``,
    );
  }
  const title = yaml.value(['title']);
  return {
    ...(typeof title === 'string' && title.trim() !== '' && { title }),
    ...(runbook && { runbook }),
    ...(scenario && { scenario }),
    ...(fixture && (runbook ?? scenario) === undefined && { fixture }),
  };
}

/** Position of a value, for errors that are found later. Undefined if it does not exist. */
export function locateValue(
  lines: readonly string[],
  firstLine: number,
  path: readonly string[],
): SourceSpan | undefined {
  const yaml = new FrontMatterYaml(lines, firstLine);
  const node = yaml.node(path);
  return node && yaml.spanOf(node);
}

/** After a mistake the page is still parsed, with `unreadable`, to report further problems. It does not run then. */
function readKey<Value>(
  yaml: FrontMatterYaml,
  key: FrontMatterKey,
  schema: ZodType<Value>,
  unreadable: Value,
  report: Report,
): Value | undefined {
  if (yaml.key([key]) === undefined) return undefined;
  // `fixture:` without a value is valid, because all of its keys are optional.
  const read = schema.safeParse(yaml.value([key]) ?? (key === 'fixture' ? {} : undefined));
  if (read.success) return read.data;
  for (const issue of read.error.issues) reportIssue(yaml, key, issue, report);
  return unreadable;
}

const unreadableScenario: ScenarioFacts = {
  with: {},
  labels: {},
  parameters: {},
  ends: 'mended',
  rollback: false,
  tags: [],
};

const unreadableRunbook: RunbookFacts = {
  alerts: [],
  aliases: [],
  tags: [],
  parameters: [],
  timeoutMs: 0,
};

function reportMisspelt(yaml: FrontMatterYaml, root: YAMLMap, report: Report): void {
  for (const { key } of root.items) {
    if (!isScalar(key)) continue;
    const name = String(key.value);
    const near = ['runbook', 'fixture'].find(
      (known) => editDistance(name.toLowerCase(), known) <= 2,
    );
    if (near === undefined || near === name) continue;
    report(
      'parse/misspelt-key',
      yaml.spanOf(key),
      `Unexpected key \`${name}\`, expected \`${near}\`: this page would be skipped silently`,
      `did you mean \`${near}\`?`,
    );
  }
}
