// Pages as editors, formatters and site generators leave them: the steps that a reader sees run, or a diagnostic says
// where one of them does not.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Diagnostic } from '../../../../runner/model/diagnostic.ts';
import { checkRunbook } from '../../../../runner/page/check/check-runbook.ts';
import { parseRunbook } from '../../../../runner/page/parse/parse-runbook.ts';

const facts = [
  '---',
  'title: T',
  'runbook: { risk: low, duration: 1m, prerequisites: [], rollback: None. }',
  '---',
  '',
];

type Lines = readonly string[];
type Block = { readonly from: number; readonly to: number };
type Damage = (block: Lines) => Lines;

const indent =
  (by: string): Damage =>
  (block) =>
    block.map((line) => (line === '' ? line : by + line));

const indentFrom =
  (first: number, by: string): Damage =>
  (block) => [...block.slice(0, first), ...indent(by)(block.slice(first))];

/** What happens to one block. */
const damages: Readonly<Record<string, Damage>> = {
  'indented by one': indent(' '),
  'indented by three': indent('   '),
  'indented by four': indent('    '),
  'indented with a tab': indent('\t'),
  'in a quote': (block) => block.map((line) => `> ${line}`.trimEnd()),
  'in a list': (block) => ['- One', '', ...indent('  ')(block)],
  'in a list, one too few': (block) => ['10. One', '', ...indent('   ')(block)],
  'in a list, far to the right': (block) => ['- One', '', ...indent('       ')(block)],
  'in details': (block) => ['<details>', '<summary>More</summary>', '', ...block, '', '</details>'],
  'in details without empty lines': (block) => [
    '<details>',
    '<summary>More</summary>',
    ...block,
    '</details>',
  ],
  'in a div of a site': (block) => ['<div class="note">', ...block, '</div>'],
  'in a component': (block) => ['<TabItem value="linux">', '', ...block, '', '</TabItem>'],
  'in a note of MkDocs': (block) => ['!!! note "Read this"', '', ...indent('    ')(block)],
  'in a tab of MkDocs': (block) => ['=== "Linux"', '', ...indent('    ')(block)],
  'in a note of Docusaurus': (block) => [':::note', '', ...block, '', ':::'],
  'with a closing fence that is too deep': (block) => indentFrom(block.length - 1, '    ')(block),
  'with a closing fence that is one deeper': (block) => indentFrom(block.length - 1, ' ')(block),
  'without its closing fence': (block) => block.slice(0, -1),
  'with a shorter closing fence': (block) => [`\`${block[0]}`, ...block.slice(1)],
  'with tildes': (block) => block.map((line) => line.replace(/^```/, '~~~')),
  'with longer fences': (block) => block.map((line) => line.replace(/^```/, '`````')),
  'with blanks at line ends': (block) => block.map((line) => `${line}  `),
  'in the words of pandoc': (block) => [
    block[0]?.replace(/bash$/, '{.bash}') ?? '',
    ...block.slice(1),
  ],
  'in capitals': (block) => [block[0]?.replace('bash', 'BASH') ?? '', ...block.slice(1)],
  'in the words of MyST': (block) => ['```{code-block} bash', ...block.slice(1)],
  'in a note of MyST': (block) => ['````{note}', ...block, '````'],
  'in the words of Jekyll': (block) => [
    '{% highlight bash %}',
    ...block.slice(1, -1),
    '{% endhighlight %}',
  ],
  'in the words of Hugo': (block) => [
    '{{< highlight bash >}}',
    ...block.slice(1, -1),
    '{{< /highlight >}}',
  ],
  'in HTML': (block) => [
    '<pre><code class="language-bash">',
    ...block.slice(1, -1),
    '</code></pre>',
  ],
  'directly below text': (block) => ['Then run this:', ...block],
  'directly above text': (block) => [...block, 'It prints nothing.'],
};

const page = fc.array(fc.option(fc.constantFrom(...Object.keys(damages)), { nil: 'none' }), {
  minLength: 1,
  maxLength: 4,
});
const lineEnds = fc.constantFrom('\n', '\r\n', '\r');

test('a step of a damaged page runs, or a diagnostic names one of its lines', async () => {
  await fc.assert(
    fc.property(page, lineEnds, fc.boolean(), (chosen, end, hasMark) => {
      const lines = [...facts];
      const blocks = chosen.map((name, index) => {
        const code = `echo step-${index}`;
        const from = lines.length + 1;
        lines.push(...(damages[name] ?? ((block) => block))(['```bash', code, '```']), '');
        return { name, code, from, to: lines.length };
      });
      const text = (hasMark ? '\ufeff' : '') + lines.join(end);
      const { runbook, diagnostics } = parseRunbook({ path: 'page.md', text });
      const found = [...diagnostics, ...checkRunbook(runbook, text, { template: [] })];
      const names = (diagnostics: readonly Diagnostic[], { from, to }: Block): boolean =>
        diagnostics.some(({ span }) => span.line <= to && span.endLine >= from);
      // Nothing runs after an error, so one that names the cause is enough.
      const errors = found.filter(({ severity }) => severity === 'error');
      if (errors.length > 0) {
        expect(
          blocks.some((block) => names(errors, block)),
          text,
        ).toBe(true);
        return;
      }
      const steps = runbook.sections.flatMap((section) => section.steps);
      const lost = blocks.filter(({ code }) => !steps.some((step) => step.code.trim() === code));
      expect(
        lost.filter((block) => !names(found, block)),
        text,
      ).toEqual([]);
    }),
    { numRuns: 2_000 },
  );
});
