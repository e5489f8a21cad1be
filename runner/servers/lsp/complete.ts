// Completions: keys of the front matter, attributes and their values behind a fence, placeholders in a sample.
import { type CompletionItem, CompletionItemKind } from 'vscode-languageserver/node';
import { valueTypes } from '../../model/value-type.ts';
import { type Attribute, attributeNames, attributes } from '../../page/parse/attribute-table.ts';
import { fixtureKeys, runbookKeys } from '../../page/parse/front-matter.ts';
import { scenarioKeys } from '../../page/parse/scenario-schema.ts';

interface Position {
  /** From 0. */
  readonly line: number;
  readonly character: number;
}

export function complete(
  lines: readonly string[],
  { line, character }: Position,
): CompletionItem[] {
  const before = (lines[line] ?? '').slice(0, character);
  const [, info] =
    /^[ \t>]*(?:`{3,}|~{3,})[ \t]*((?:bash|sh|shell|console|sql|python|py|js|javascript|node)\b.*)$/.exec(
      before,
    ) ?? [];
  if (info !== undefined) return completeInfo(info);
  if (/<[\w ]*$/.test(before) && isInSample(lines, line)) return placeholders;
  if (/^[ \t>]*(?:`{3,}|~{3,})[ \t]*text(?: +name=\S+)? +\w*$/.test(before)) return afterText;
  if (/^<!-- *\w*$/.test(before))
    return [
      {
        label: 'each',
        insertText: 'each=',
        detail: 'repeats the section for a list',
        kind: CompletionItemKind.Property,
      },
    ];
  return /^ {2}\w*$/.test(before) ? completeKey(lines.slice(0, line)) : [];
}

const afterText: CompletionItem[] = [
  { label: 'expect', detail: 'the output of the step above', kind: CompletionItemKind.Keyword },
  {
    label: 'by=hand',
    detail: 'a step that only a person can do',
    kind: CompletionItemKind.Keyword,
  },
];

const keys = new Map([
  ['runbook:', runbookKeys],
  ['fixture:', fixtureKeys],
  ['scenario:', scenarioKeys],
]);

function completeKey([first, ...above]: readonly string[]): CompletionItem[] {
  if (first?.trim() !== '---' || above.some((line) => line.trimEnd() === '---')) return [];
  const parent = above.findLast((line) => /^\w/.test(line))?.trimEnd() ?? '';
  return (keys.get(parent) ?? []).map((label) => ({
    label,
    insertText: `${label}: `,
    kind: CompletionItemKind.Property,
  }));
}

function completeInfo(info: string): CompletionItem[] {
  const word = info.split(/\s+/).at(-1) ?? '';
  const [name = '', value] = word.split('=');
  const known = attributeNames.find((each) => each === name);
  if (value !== undefined)
    return known === undefined
      ? []
      : ((attributes[known] as Attribute).choices ?? []).map((label) => ({
          label,
          kind: CompletionItemKind.EnumMember,
        }));
  return [
    ...attributeNames.map((label) => ({
      label,
      insertText: `${label}=`,
      detail: `expects ${attributes[label].expected}`,
      kind: CompletionItemKind.Property,
    })),
    {
      label: 'background',
      detail: 'runs in parallel with the steps below',
      kind: CompletionItemKind.Keyword,
    },
  ];
}

const placeholders: CompletionItem[] = [
  ...valueTypes.map((type) => ({
    label: `<${type}>`,
    insertText: `${type}>`,
    kind: CompletionItemKind.TypeParameter,
  })),
  {
    label: '<NAME word>',
    insertText: 'NAME word>',
    detail: 'keeps the value for the steps below',
    kind: CompletionItemKind.Variable,
  },
];

/** Whether the nearest fence above opens an expectation or a transcript. */
function isInSample(lines: readonly string[], line: number): boolean {
  for (let above = line - 1; above >= 0; above--) {
    const [, info] = /^[ \t>]*(?:`{3,}|~{3,})(.*)$/.exec(lines[above] ?? '') ?? [];
    if (info !== undefined) return /\bexpect\b|^\s*console\b/.test(info);
  }
  return false;
}
