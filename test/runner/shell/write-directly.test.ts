import { spawn } from 'node:child_process';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { writeDirectly } from '../../../runner/shell/write-directly.ts';

test('texts arrive whole and in order, also when they exceed the pipe', async () => {
  const { stdin, stdout } = spawn('cat');
  expect(writeDirectly(stdin, 'first')).toBe('');
  const parts = ['✓'.repeat(1_000_000), 'last'];
  for (const part of parts) stdin.write(writeDirectly(stdin, part));
  stdin.end();
  expect((await text(stdout)) === `first${parts.join('')}`).toBe(true);
});
