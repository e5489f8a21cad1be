// All commands of a pipeline start at once, so a failed substitution cannot keep a later one from running.
import { expect, test } from 'vitest';
import { codesOf, pageOf } from './pages.ts';

const isRefused = (risk: string, code: string) =>
  codesOf(pageOf([[`bash risk=${risk}`, code]]), /unstoppable/).length > 0;

test.each([
  'echo "$(cat key)" | sudo tee app.key',
  'echo "$(cat key)" | tee app.key',
  'echo "$(cat rules)" | our-tool apply',
])('a change is refused if a substitution feeds it through a pipe: %s', (code) => {
  expect(isRefused('mutating', code)).toBe(true);
});

test.each([
  ['mutating', 'KEY=$(cat key) && echo "$KEY" | tee app.key'],
  ['mutating', 'our-tool apply "$(cat id)" | tail -n 1'],
  ['read-only', 'echo "$(cat rules)" | our-tool lint'],
])('a %s step may be %s', (risk, code) => {
  expect(isRefused(risk, code)).toBe(false);
});
