// Whoever goes through a page step by step is told what a green step does not cover.
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import { connect } from '../../servers/mcp/assistant.ts';
import { openGuide } from './guide-page.ts';
import { livePage, step } from './live-pages.ts';

const steps = [
  step('look', 'no-such-program || true\necho seen'),
  '**Teardown**\n\n',
  step('last', 'true'),
];

test('the guide names a false Teardown, and a missing program in a step that held', async () => {
  const folder = await scratchFolder(livePage(steps));
  const screen = openGuide(folder, ['docs/page.md'], { columns: 400 });
  await screen.waitFor('check/misplaced-teardown');
  await screen.waitFor(/ ›$/);
  screen.answer('');
  await screen.waitFor('warning: Unexpected missing program');
  await screen.waitFor(/ ›$/);
  screen.answer('');
  expect(await screen.exit()).toBe(0);
});

test('an assistant is told of a missing program in a step that held', async () => {
  const assistant = await connect(await scratchFolder(livePage(steps)), []);
  const page = await assistant.start('page');
  expect((await page.run('look')).data).toMatchObject({
    outcome: 'pass',
    warnings: [expect.stringContaining('Unexpected missing program')],
  });
});
