// @module-tag full
// With the timings of production: those of the profile `fast` are shorter than TCP takes to repeat a lost packet.
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readHistory } from '../../../ops/load/history.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { createOps, describeInModes, hostsOf } from '../support/ops.ts';
import type { Listed } from './live.ts';

describeInModes('a poor network in %s isolation', (mode) => {
  test('messages that are lost, late, doubled and out of order cost no write', async () => {
    const ops = await createOps();
    onTestFinished(() => ops.dispose());
    const run = async (line: string, ...more: readonly string[]): Promise<string> => {
      const { code, out, err } = await ops.run([...line.split(' '), ...more]);
      expect(code, out + err).toBe(0);
      return out;
    };
    await run(`cluster up --nodes 3 --spaces 1 --hosts ${hostsOf[mode]}`);
    for (const fault of [
      'drop --from all --to all --share 5%',
      'delay --from node-1 --to all --both --by 5ms',
      'duplicate --from all --to all --share 100%',
      'reorder --from all --to all --by 10ms',
    ]) {
      await run(`fault inject ${fault}`);
      expect(await run(`fault inject ${fault}`)).toMatch(/^(.* is already active\n)+$/);
    }
    const history = join(await scratchFolder(), 'writes.jsonl');
    await run('load write --space space-0 --rate 20 --for 3s --deadline 30s --history', history);
    expect(readHistory(history).map(({ outcome }) => outcome)).toEqual(Array(60).fill('ok'));
    expect((await ops.json<Listed>(['fault', 'list', '--json'])).faults).toHaveLength(22);
    await run('fault clear --all');
    await run('history verify --every-copy', history);
  });
});
