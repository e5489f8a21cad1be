// An editor, played over the protocol.
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import {
  createMessageConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-jsonrpc/node';
import { needsPrograms } from '../../../support/needs.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { cliEnvironment, main, node, noTemplate, page, runCli } from '../../cli/run-cli.ts';

const text = page(
  '## Steps\n\n```bash name=look\necho 41\n```\n\n```text expect\n<integer above 41>\n```\n\n```bash timout=5s\necho ready\n```\n',
);

async function openEditor(folder: string) {
  const server = spawn(node, [main, 'lsp', '--stdio'], { cwd: '/', env: cliEnvironment });
  onTestFinished(() => void server.kill());
  const editor = createMessageConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  );
  editor.listen();
  const exit = new Promise((resolve) => server.once('exit', resolve));
  await editor.sendRequest('initialize', {
    processId: process.pid,
    rootUri: pathToFileURL(folder).href,
    capabilities: {},
  });
  await editor.sendNotification('initialized', {});
  return { editor, exit };
}

type Shown = { readonly diagnostics: readonly { code: string; message: string; range: unknown }[] };

test('diagnostics follow the text, and attributes, placeholders and the last verdict are there', async () => {
  const folder = await scratchFolder({
    'a.md': text.replace('timout', 'timeout'),
    'runbook.config.mjs': noTemplate,
  });
  await runCli(folder, ['run', 'a.md']);
  const { editor, exit } = await openEditor(folder);
  const uri = pathToFileURL(join(folder, 'a.md')).href;
  const shown = (): Promise<Shown> =>
    new Promise((resolve) => {
      const heard = editor.onNotification('textDocument/publishDiagnostics', (params: Shown) => {
        heard.dispose();
        resolve(params);
      });
    });
  const first = shown();
  await editor.sendNotification('textDocument/didOpen', {
    textDocument: { uri, languageId: 'markdown', version: 1, text },
  });
  const { diagnostics } = await first;
  expect(diagnostics.map(({ code }) => code)).toContain('parse/unknown-attribute');
  const lines = text.split('\n');
  const at = (part: string) => {
    const line = lines.findIndex((each) => each.includes(part));
    return {
      textDocument: { uri },
      position: { line, character: lines[line]?.indexOf(part) ?? 0 },
    };
  };
  const labels = async (place: ReturnType<typeof at>, more: number): Promise<readonly string[]> => {
    const { position, ...document } = place;
    const character = position.character + more;
    const items: { label: string }[] = await editor.sendRequest('textDocument/completion', {
      ...document,
      position: { ...position, character },
    });
    return items.map(({ label }) => label);
  };
  expect(await labels(at('timout'), 1)).toContain('timeout');
  expect(await labels(at('<integer'), 1)).toContain('<timestamp>');
  expect(await labels(at('echo 41'), 4)).toEqual([]);
  expect(await editor.sendRequest('textDocument/hover', at('```bash name=look'))).toMatchObject({
    contents: {
      value: expect.stringMatching(/^\*\*✗ failed\*\* in .*\n\n.*`41`[\s\S]*has changed since/),
    },
  });
  expect(
    await editor.sendRequest('textDocument/codeLens', { textDocument: { uri } }),
  ).toMatchObject([
    { command: { command: 'runbook.runStep', arguments: [join(folder, 'a.md'), 'look'] } },
    { command: { arguments: [join(folder, 'a.md'), 'step-2'] } },
  ]);
  const second = shown();
  await editor.sendNotification('textDocument/didChange', {
    textDocument: { uri, version: 2 },
    contentChanges: [{ text: text.replace('timout', 'timeout') }],
  });
  expect((await second).diagnostics.map(({ code }) => code)).toEqual(['check/only-exit-code']);
  await editor.sendRequest('shutdown');
  await editor.sendNotification('exit');
  expect(await exit).toBe(0);
});

test('an error in the config is shown, and every change of the config takes effect', async () => {
  const folder = await scratchFolder({ 'runbook.config.mjs': 'export const config = {' });
  const { editor } = await openEditor(folder);
  let shown = 'nothing';
  editor.onNotification('textDocument/publishDiagnostics', ({ diagnostics }: Shown) => {
    shown = diagnostics.map(({ message }) => message).join();
  });
  const uri = pathToFileURL(join(folder, 'a.md')).href;
  const valid = page('## Steps\n\n```bash\necho 4\n```\n\n```text expect\n4\n```\n');
  await editor.sendNotification('textDocument/didOpen', {
    textDocument: { uri, languageId: 'markdown', version: 1, text: valid },
  });
  await expect.poll(() => shown).toContain('`runbook.config.mjs` could not be loaded');
  writeFileSync(join(folder, 'runbook.config.mjs'), noTemplate);
  await expect.poll(() => shown).toBe('');
  writeFileSync(join(folder, 'runbook.config.mjs'), noTemplate.replace('[]', "['Aftermath']"));
  await expect.poll(() => shown).toContain('Aftermath');
});

test('scenarios and rows have diagnostics, and a step shows all its runs', async () => {
  const deciding = page(
    '```bash name=look\necho "$STATE"\n```\n\n| If it reports | Then |\n| --- | --- |\n| `up` | Continue |\n',
    '  parameters:\n    STATE: { description: The state., example: up }\n',
  );
  const scenario = (state: string): string =>
    `---\ntitle: It is ${state}\nscenario:\n  page: ../a.md\n  parameters: { STATE: ${state} }\n---\n\n## Outcome\n\n\`\`\`bash\necho ok\n\`\`\`\n\n\`\`\`text expect\nok\n\`\`\`\n`;
  const folder = await scratchFolder({
    'a.md': deciding,
    '_scenarios/a.md': scenario('up'),
    '_scenarios/b.md': scenario('down'),
    'runbook.config.mjs': noTemplate,
  });
  await runCli(folder, ['run', 'a.md']);
  const { editor } = await openEditor(folder);
  const document = (file: string) => ({ uri: pathToFileURL(join(folder, file)).href });
  const open = (file: string, content: string): Promise<readonly string[]> =>
    new Promise((resolve) => {
      editor.onNotification('textDocument/publishDiagnostics', ({ diagnostics }: Shown) =>
        resolve(diagnostics.map(({ code }) => code)),
      );
      const textDocument = { ...document(file), languageId: 'markdown', version: 1, text: content };
      void editor.sendNotification('textDocument/didOpen', { textDocument });
    });
  const ask = (what: string, file: string, line: number, character: number) =>
    editor.sendRequest(`textDocument/${what}`, {
      textDocument: document(file),
      position: { line, character },
    });
  expect(await open('a.md', deciding.replace('Continue', '[Mend](b.md)'))).toContain(
    'plan/dead-row',
  );
  const lost = scenario('up').replace('a.md', 'b.md');
  expect(await open('_scenarios/a.md', lost)).toContain('plan/scenario-page');
  expect(await ask('completion', '_scenarios/a.md', 3, 2)).toContainEqual(
    expect.objectContaining({ label: 'ends' }),
  );
  const line = deciding.split('\n').indexOf('```bash name=look');
  expect(JSON.stringify(await ask('hover', 'a.md', line, 0))).toMatch(
    /failed.*Passed 1 of 2 times.*It is down/,
  );
});

test('the checks that the config turns on are shown', needsPrograms('shellcheck'), async () => {
  const rules = { 'check/hidden-state': 'warning', 'check/shellcheck': 'warning' };
  const folder = await scratchFolder({
    'runbook.config.mjs': `export const config = ${JSON.stringify({ rules })};`,
  });
  const { editor } = await openEditor(folder);
  const shown = new Promise<Shown>((resolve) =>
    editor.onNotification('textDocument/publishDiagnostics', resolve),
  );
  await editor.sendNotification('textDocument/didOpen', {
    textDocument: {
      uri: pathToFileURL(join(folder, 'a.md')).href,
      languageId: 'markdown',
      version: 1,
      text: page('```bash\na=$(id)\n```\n\n```bash\nls $a\n```\n'),
    },
  });
  expect((await shown).diagnostics.map(({ code }) => code)).toEqual(
    expect.arrayContaining(Object.keys(rules)),
  );
});
