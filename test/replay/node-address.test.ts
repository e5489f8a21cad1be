import { expect, test } from 'vitest';
import { parseSavedFacts, replaySavedFacts } from '../../ops/commands/doctor/saved-facts.ts';
import { readRecording } from '../../scripts/replay/recording.ts';

test('doctor finds the node of an alert that names it by its address', async () => {
  const { doctor, values } = readRecording('content/_scenarios/node-down/masked.md');
  const saved = parseSavedFacts(doctor?.facts ?? '');
  const examine = (node: string) =>
    replaySavedFacts({ ...saved, request: { ...saved.request, node } });
  // The hosts of a test cluster have the addresses from 10.0.1.10 on.
  const answers = await Promise.allSettled(
    [10, 11, 12, 13, 14].map((host) => examine(`10.0.1.${host}:7432`)),
  );
  expect(answers).toContainEqual({
    status: 'fulfilled',
    value: expect.stringContaining(`service-masked  ${values['HIT']}`),
  });
});
