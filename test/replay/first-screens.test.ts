// Replays every recorded incident through doctor's rules, without machines. `first-screens.txt` has the answers that
// were accepted last. If a difference is an improvement, accept it with: npx vitest run test/replay --update
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { countScreens } from '../../runner/index.ts';
import { sampleIfQuick } from '../support/sample.ts';
import { isQuick } from '../support/scope.ts';
import { incidents, type RecordedIncident, replayIncident } from './incidents.ts';

type Replayed = Awaited<ReturnType<typeof replayIncident>>;

function describeVerdict({ showsCause, linksWrongFix, isFalseAllClear }: Replayed): string {
  return [
    showsCause === undefined ? 'no cause' : `cause ${showsCause ? 'shown' : 'NOT SHOWN'}`,
    ...(linksWrongFix ? ['WRONG FIX'] : []),
    ...(isFalseAllClear ? ['FALSE ALL-CLEAR'] : []),
  ].join(', ');
}

/** The code and the node of doctor's finding, and the fix that it links to. Evidence may be reworded freely. */
function describeAnswer({ recording }: RecordedIncident, { output }: Replayed): string {
  if (recording.doctor === undefined) return 'the first command is not doctor';
  // Such as `disk-full  db-a  critical`.
  const [, code, node] = /^([a-z-]+) {2}(\S+) {2}(?:critical|warning)/m.exec(output) ?? [];
  // Such as `Fix: https://docs.example/operations/runbooks/free-disk-space/?NODE=db-a#free-up-space`.
  const [, page, anchor = ''] = /Fix: \S+\/([\w-]+)\/(?:\?[^#\s]*)?(#\S+)?$/m.exec(output) ?? [];
  return code === undefined ? 'no finding' : `${code} on ${node} → ${page}${anchor}`;
}

test('the first screen of every incident is the accepted one', async () => {
  const lines: string[] = [];
  const verdicts: Replayed[] = [];
  for (const incident of sampleIfQuick(incidents)) {
    const name = incident.file.replace(/^content\/_scenarios\/|\.md$/g, '');
    try {
      const replayed = await replayIncident(incident);
      verdicts.push(replayed);
      const answer = describeAnswer(incident, replayed);
      lines.push(`${name}: ${describeVerdict(replayed)}; ${answer}`);
    } catch (error) {
      expect.soft(`${name}: ${(error as Error).message}`).toBe(`${name}: can be replayed`);
    }
  }
  if (isQuick) {
    const accepted = readFileSync(join(import.meta.dirname, 'first-screens.txt'), 'utf8').split(
      '\n',
    );
    expect(lines.length).toBeGreaterThan(0);
    expect(lines.filter((line) => !accepted.includes(line))).toEqual([]);
    return;
  }
  const { causes, causesShown, wrongFixes, falseAllClears } = countScreens(verdicts);
  const counts = [
    `Causes on the first screen: ${causesShown} of ${causes}`,
    `Links to a wrong fix: ${wrongFixes}`,
    `False all-clears: ${falseAllClears}`,
  ];
  await expect(`${[...counts, '', ...lines].join('\n')}\n`).toMatchFileSnapshot(
    'first-screens.txt',
  );
}, 120_000);
