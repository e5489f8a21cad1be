// @module-tag full
// The builds of one checkout share Podman's store.
import { expect, onTestFinished, test } from 'vitest';
import { whyNoContainers } from '../../lab/index.ts';
import { buildImages } from '../../scripts/containers/images.ts';
import { needs } from '../support/needs.ts';

test('a build removes the containers of another run only once that run has ended', {
  ...needs('containers', (await whyNoContainers()) === undefined),
  tags: 'full',
  timeout: 45 * 60_000,
}, async () => {
  const list = ['podman', 'ps', '--all', '--format', '{{.Names}}'];
  const first = await buildImages('pods', () => undefined);
  onTestFinished(first.stop);
  await first.run(['podman', 'create', '--name', 'in-use', 'pause']);

  const waiting = Promise.withResolvers<void>();
  const second = buildImages('pods', (stage) => stage.startsWith('waiting') && waiting.resolve());
  onTestFinished(async () => {
    await first.stop();
    await (await second).stop();
  });
  await Promise.race([waiting.promise, second]);
  expect(await first.run(list)).toContain('in-use');

  await first.stop();
  expect(await (await second).run(list)).toBe('');
});
