import { describe, expect, test } from 'vitest';
import { parseRunbook, withoutDrillText } from '../../../runner/index.ts';

const facts =
  '---\nrunbook: { risk: low, duration: 1m, prerequisites: [], rollback: None. }\n---\n\n';
const step = (name: string): string => `\`\`\`bash name=${name}\necho ${name}\n\`\`\`\n`;
const marked = (text: string): string => `<!-- drill -->\n${text}<!-- /drill -->\n`;
const indented = (text: string, prefix: string): string => text.replaceAll(/^(?=.)/gm, prefix);

function read(body: string): { drillOnly: string[]; problems: string[] } {
  const { runbook, diagnostics } = parseRunbook({ path: 'page.md', text: facts + body });
  const steps = runbook.sections.flatMap((section) => section.steps);
  return {
    drillOnly: steps.filter(({ isDrillOnly }) => isDrillOnly).map(({ id }) => id),
    problems: diagnostics.map(({ code, span }) => `${code}:${span.line - 4}`),
  };
}

describe('a step between drill marks', () => {
  test.each([
    ['on the page', marked(step('b'))],
    ['below a sentence', `Text.\n${marked(`More.\n${step('b')}`)}`],
    ['in a list item', `1. Text.\n\n${indented(marked(step('b')), '   ')}\n`],
    ['in a quote', `${indented(marked(step('b')), '> ')}\n`],
    ['in a list inside the region', marked(`- Text.\n${indented(step('b'), '  ')}`)],
    ['in a section inside the region', `${marked(`## Teardown\n${step('b')}`)}## More\n`],
    ['in a transcript', marked('```console name=b\n$ echo b\nb\n```\n')],
    ['with CR LF', marked(step('b')).replaceAll('\n', '\r\n')],
    ['with marks without spaces', `<!--drill-->\n${step('b')} <!--/drill--> \n`],
  ])('is for drills only %s, and is no part of the text for operators', (_, region) => {
    const body = step('a') + region + step('c');
    expect(read(body)).toEqual({ drillOnly: ['b'], problems: [] });
    const text = withoutDrillText(facts + body);
    expect(text).not.toMatch(/echo b|drill/);
    expect(text.split('\n').indexOf('echo c')).toBe((facts + body).split('\n').indexOf('echo c'));
  });
});

describe('a drill mark', () => {
  test.each([
    ['in a fence', `\`\`\`\`md\n${marked('x\n')}\`\`\`\`\n`],
    ['in a fence in a list', '- Text.\n\n  ```md\n  <!-- drill -->\n  ```\n\n'],
    ['in inline code', 'Write `<!-- drill -->` above it.\n\n'],
    ['among other words', '<!-- the drill needs a second look -->\n'],
  ])('is plain text %s', (_, text) => {
    expect(read(text + step('a'))).toEqual({ drillOnly: [], problems: [] });
    expect(withoutDrillText(text + step('a'))).toBe(text + step('a'));
  });

  test.each<readonly [string, string, number]>([
    ['not closed', '<!-- drill -->\n', 1],
    ['not opened', '<!-- /drill -->\n', 1],
    ['nested', `<!-- drill -->\n${marked('')}`, 2],
    ['closed inside a list', '<!-- drill -->\n- Text.\n  <!-- /drill -->\n', 3],
    ['inside a sentence', 'Text <!-- drill --> more.\n', 1],
    ['followed by text', '<!-- drill --> Text.\n', 1],
    ['inside HTML', '<details>\n<!-- drill -->\n', 2],
    ['indented too far', '    <!-- drill -->\n', 1],
    ...['Drill', 'dril', 'drills', 'drill-only', 'end drill', '\\drill', '/ drill'].map(
      (word): [string, string, number] => [`spelt ${word}`, `<!-- ${word} -->\n`, 1],
    ),
    ['short of a dash', '<!- drill -->\n', 1],
  ])('is an error if it is %s', (_, text, line) => {
    expect(read(`${text}\n${step('a')}`).problems).toEqual([`parse/drill-mark:${line}`]);
  });
});

describe('the text for operators', () => {
  test('lacks the section Drill, but not the next section or the targets of links', () => {
    const page = '## Drill\n### Part\nBreak it.\n\n[a]: /b\n## Notes\nText.\n';
    expect(withoutDrillText(page)).toBe('\n\n\n\n[a]: /b\n## Notes\nText.\n');
  });

  test('ends at a mark that is not closed', () => {
    expect(withoutDrillText('Text.\n<!-- drill -->\nBreak it.\n')).toBe('Text.\n\n\n');
  });
});
