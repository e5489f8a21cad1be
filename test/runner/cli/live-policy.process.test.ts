// Unknown is not harmless: what a policy makes of steps that nobody classed, and of policies that name one class.
import { expect, test } from 'vitest';
import { check, effect, fence, livePage } from './live-page.ts';
import { page } from './run-cli.ts';

const recognised = fence('bash', 'echo ran >>effects; rm -rf spool');
const destroying = (attributes: string): string =>
  fence(`bash ${attributes}`, 'echo ran >>effects; true || kubectl delete namespace shop');

test.each([
  ['a recognised change', 'production', recognised, 'Confirmation required'],
  ['recognised destruction', 'production', destroying(''), 'destructive (kubectl delete)'],
  ['understated destruction', 'production', destroying('risk=mutating'), 'refuses 1 destructive'],
  ['`risk=unknown`', 'production', effect('ran', 'risk=unknown'), 'refuses 1 destructive'],
  ['destruction', 'half', effect('ran', 'risk=destructive'), 'refuses 1 destructive'],
  ['destruction', 'upside', effect('ran', 'risk=destructive'), 'Confirmation required'],
  ['an unclassed step', 'wary', effect('ran', ''), 'may change target `wary`'],
  ['a change', 'wary', effect('ran'), 'Confirmation required'],
  ['an unclassed step', 'strict', effect('ran', ''), '`--allow unclassed`'],
  ['a recognised change', 'strict', recognised, '`--allow unclassed`'],
])('%s does not run unasked on the target `%s`', async (_, target, step, said) => {
  const { runbook } = await livePage(`## Steps\n\n${step}`);
  expect(await runbook(`run a.md --target ${target}`)).toMatchObject({
    exitCode: 2,
    effects: [],
    stderr: expect.stringContaining(said),
  });
});

test('`risk=read-only` outranks a recognized destruction only with a reason', async () => {
  const step = destroying('risk=read-only');
  const plain = await livePage(`## Steps\n\n${step}`);
  expect(await plain.runbook('run a.md --target strict')).toMatchObject({
    exitCode: 2,
    effects: [],
  });
  const reason = '<!-- runbook ignore check/read-only-destruction: it is a scratch copy -->';
  const { runbook } = await livePage(`## Steps\n\n${reason}\n\n${step}`);
  expect(await runbook('run a.md --target strict')).toMatchObject({
    exitCode: 0,
    effects: ['ran'],
  });
});

test.for(['plain', 'production', 'half'])(
  'the target `%s` runs an unclassed step only after a confirmation',
  async (name) => {
    const { runbook } = await livePage(`## Steps\n\n${effect('ran', '')}`);
    expect(await runbook(`run a.md --target ${name}`)).toMatchObject({
      exitCode: 2,
      effects: [],
      stderr: expect.stringContaining(`--confirm ${name}`),
    });
    expect(await runbook(`run a.md --target ${name} --confirm ${name}`)).toMatchObject({
      exitCode: 0,
      effects: ['ran'],
    });
  },
);

test('a refused step in a second page keeps everything from running', async () => {
  const first = `## Steps\n\n${effect('first')}${check('verify', 'done')}`;
  const { runbook } = await livePage(first, '', {
    'b.md': page(`## Steps\n\n${effect('second', 'risk=destructive')}`),
  });
  expect(await runbook('run a.md b.md --target production --confirm production')).toMatchObject({
    exitCode: 2,
    effects: [],
  });
});
