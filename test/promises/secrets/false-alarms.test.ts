// The masker leaves real output without secrets as it is. A failure shows every line that it has changed.
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { SavedTranscript } from '../../../ops/commands/doctor/saved-output.ts';
import { Masker } from '../../../runner/mask/masker.ts';
import { readRecording, recordingsFolder } from '../../../scripts/replay/recording.ts';

const masker = new Masker();

function listChangedLines(texts: Iterable<string>): readonly string[] {
  return [...texts].flatMap((text) => {
    const masked = masker.mask(text);
    if (masked === text) return [];
    const kept = new Set(masked.split('\n'));
    return text.split('\n').filter((line) => !kept.has(line));
  });
}

test('no text of the recorded runs is changed', () => {
  const texts = new Set<string>();
  for (const file of globSync('src/assets/record/*.json'))
    JSON.parse(readFileSync(file, 'utf8'), (_, value: unknown) => {
      if (typeof value === 'string') texts.add(value);
    });
  expect(texts.size).toBeGreaterThan(1000);
  expect(listChangedLines(texts)).toEqual([]);
});

test('no log, setting or command line of the hosts in the recorded incidents is changed', () => {
  // Most lines differ from an earlier one only in their numbers.
  const shapes = new Set<string>();
  const isNew = (line: string): boolean => shapes.size < shapes.add(line.replace(/\d+/g, '')).size;
  const texts = globSync('**/*.json.br', { cwd: recordingsFolder }).flatMap((file) => {
    const { output, doctor } = readRecording(file.replace(/\.json\.br$/, ''));
    const hosts: readonly SavedTranscript[] = JSON.parse(doctor?.facts.split('\n', 1)[0] ?? '[]');
    const sections = hosts.flatMap((host) => Object.entries(host.sections));
    // Only its first line says that a certificate is public, so it stays whole.
    const printed = sections.map(([name, { lines }]) =>
      (name === 'certificate' ? lines : lines.filter(isNew)).join('\n'),
    );
    return [output, ...printed];
  });
  expect(shapes.size).toBeGreaterThan(10_000);
  expect(listChangedLines(new Set(texts))).toEqual([]);
});
