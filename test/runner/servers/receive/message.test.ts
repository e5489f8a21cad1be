// How a diagnosis shares the room of one chat message.
import { expect, test } from 'vitest';
import { formatMessage } from '../../../../runner/servers/receive/message.ts';

const slackLimit = 4_000;

function writeLines(count: number, length: number, filler: string): string {
  return Array.from({ length: count }, (_, at) => `${at}:`.padEnd(length, filler)).join('\n');
}

function format(screen: string, changes: string, link = 'https://docs.example/'): string {
  const message = {
    kind: 'diagnosis',
    isFinal: true,
    title: 'NodeDown',
    alert: 'NodeDown',
    labels: {},
    page: 'Node down',
    target: 'local',
    startedAt: '2026-01-05T10:00:00Z',
    state: 'passed',
    finding: { headline: 'stopped', evidence: [], screen, beyondScreen: [] },
    changes,
    link,
  } as const;
  return formatMessage(message, 'slack').text;
}

test('the screen stays whole, and what changed gives way', () => {
  const screen = writeLines(25, 140, 's');
  const text = format(screen, writeLines(10, 90, 'c'));
  expect(text).toContain(screen);
  expect(text.length).toBeLessThan(slackLimit);
});

test('a screen that cannot fit loses the ends of its long lines, and keeps its last line', () => {
  const text = format(`${writeLines(24, 200, 's')}\nstopped at last`, 'release 7');
  expect(text.match(/^\d+:s+…$/gm)).toHaveLength(24);
  expect(text).toContain('\nstopped at last\n```');
  expect(text.length).toBeLessThan(slackLimit);
});

test('a screen of characters that need escapes fits beside the longest link', () => {
  const link = 'https://docs.example/'.padEnd(1_800, 'x');
  expect(format(writeLines(25, 200, '&'), 'release 7', link).length).toBeLessThan(slackLimit);
});

test('changes that the screen shows are not repeated', () => {
  expect(format('stopped\n\nrelease 7', 'release 7')).not.toContain('What changed');
  expect(format('stopped\n\nrelease 7', 'release 8')).toContain('What changed');
});
