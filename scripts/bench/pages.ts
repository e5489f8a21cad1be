// Generates pages and scripts with the same trivial commands in the formats of the compared programs.

const facts =
  'runbook: { local: true, risk: low, duration: 1m, prerequisites: [], rollback: None. }';

export function runbookPage(steps: readonly (readonly [code: string, output: string])[]): string {
  const blocks = steps.map(([code, output]) =>
    ['```bash', code, '```', '', '```text expect', output, '```', ''].join('\n'),
  );
  return `---\ntitle: Bench\n${facts}\n---\n\n## Steps\n\n${blocks.join('\n')}`;
}

/** Each step uses a variable of the previous one, because runbooks share state between steps. */
export function counting(size: number): readonly (readonly [code: string, output: string])[] {
  return Array.from({ length: size }, (_, index) => [
    index === 0 ? 'n=0; echo $n' : 'n=$((n + 1)); echo $n',
    String(index),
  ]);
}

type Steps = readonly (readonly [code: string, output: string])[];

export function bashScript(steps: Steps): string {
  return steps.map(([code]) => `${code}\n`).join('');
}

export function cramFile(steps: Steps): string {
  return steps.map(([code, output]) => `  $ ${code}\n  ${output}\n`).join('');
}

/** A single `@test`, because bats shares no state between tests. */
export function batsFile(steps: Steps): string {
  const lines = steps.map(
    ([code, output]) => `  o=$(${code}); ${code} >/dev/null; [ "$o" = ${output} ]`,
  );
  return `@test "all" {\n${lines.join('\n')}\n}\n`;
}

export function clitestFile(steps: Steps): string {
  return steps.map(([code, output]) => `$ ${code}\n${output}\n`).join('');
}

/** One process per command. Nothing is shared, so every command prints its complete result. */
export function shelltestFile(steps: Steps): string {
  return steps.map(([, output]) => `$ echo ${output}\n${output}\n>=\n`).join('\n');
}

/** One process per block, several in parallel. Nothing is shared here either. */
export function txmFile(steps: Steps): string {
  const blocks = steps.map(([, output], index) => {
    const part = (kind: string, text: string) =>
      `<!-- !test ${kind} step ${index} -->\n\n\`\`\`\n${text}\n\`\`\`\n`;
    return `${part('in', `echo ${output}`)}\n${part('out', output)}`;
  });
  return `<!-- !test program bash -->\n\n${blocks.join('\n')}`;
}

/** 300 lines like a real runbook: prose, lists, a table, and eight steps with samples. */
export function longPage(number: number): string {
  const prose = Array.from(
    { length: 22 },
    (_, index) =>
      `Paragraph ${index} of page ${number} explains *why* this step matters, with \`code\` and a [link](https://example.org/${index}).\n`,
  );
  const steps = Array.from({ length: 8 }, (_, index) =>
    [
      `### ${index + 1}. Look at part ${index}`,
      '',
      ...prose.slice(index * 2, index * 2 + 2),
      '- one thing to know',
      '- another thing to know',
      '',
      `\`\`\`bash name=part-${index}`,
      `printf '%s\\n' ${number} ${index} ready`,
      '```',
      '',
      '```text expect',
      String(number),
      '<integer>',
      'ready',
      '```',
      '',
      '| symptom | cause | what to do |',
      '| --- | --- | --- |',
      '| nothing comes | the node is down | start it |',
      '',
      '*Failure mode:* another word than `ready` means that the part is still starting.',
      '',
      ...Array.from({ length: 8 }, (_, line) => `More about part ${index}, line ${line}.\n`),
    ].join('\n'),
  );
  return `---\ntitle: Page ${number}\n${facts}\n---\n\n## Steps\n\n${steps.join('\n')}`;
}
