// @module-tag full
// Causes among 50 harmless changes on each of three lived-in machines. They follow each other, so records pile up.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ShownChange } from '../../host/compare/show.ts';
import { type Desk, openDesk } from '../ops/doctor/desk.ts';
import { needsMachines } from '../ops/support/machines.ts';
import { causes } from './causes.ts';

type Listing = { changes: ShownChange[]; worth_trying: string[]; ask_the_owner: string | null };

let desk: Desk;

const asRoot = (script: string) => desk.does(`on node-2 <<'END'\n${script}\nEND`);
const list = async (): Promise<Listing> =>
  JSON.parse(await desk.does('engram-ops changes list --json'));
const call = (verb: string, id: string) =>
  `engram-ops changes ${verb} ${id} --node node-2 --nodes node-2`;

describe('lived-in machines', { ...needsMachines, tags: 'full', timeout: 240_000 }, () => {
  beforeAll(async () => {
    desk = await openDesk(['--nodes', '3', '--keys', '--lived-in']);
    await desk.does(`for phase in before after; do for node in 1 2 3; do
      ssh node-$node sudo sh /usr/local/lib/drift.sh $phase 1 engram /etc/engram/engram.toml; done; done`);
  }, 240_000);
  afterAll(() => desk.ops.dispose());

  test('harmless changes are listed, and none is offered', async () => {
    const { changes, ...verdict } = await list();
    expect(changes.length).toBeGreaterThan(30);
    expect(verdict).toMatchObject({ worth_trying: [], ask_the_owner: null });
  });

  test.each(Object.entries(causes))(
    '%s comes first, and is taken back or refused',
    async (_, { make, entry, end }) => {
      await asRoot(make);
      const { changes, worth_trying } = await list();
      const { id = '', object, what } = changes[0] ?? {};
      expect(`${object} ${what}`).toMatch(entry);
      expect(worth_trying).toEqual(end ? [] : [id]);
      if (end) expect((await desk.tries(call('revert', id))).err).toMatch(/^refused: /);
      else {
        const out = await desk.does(
          ['revert', 'undo', 'revert'].map((verb) => call(verb, id)).join('\n'),
        );
        expect(out.match(/^(?:reverted|undone) (?!already)/gm)).toHaveLength(3);
      }
      await asRoot(
        `${end ?? ''}\n${/restart$|restart;|drop_in|^systemctl/.test(make) ? 'restart' : ''}\nserved`,
      );
    },
  );

  test('records are for root alone, and many starts leave the planned one', async () => {
    const out = await asRoot('cd /var/lib/runbook-changes; find . -perm /077; ls engram/records');
    expect(out).toMatch(/^\d+-planned\n(?:\d+-start\n){1,5}$/);
  });

  test('a host without a record gets a weaker answer, and no offer', async () => {
    await desk.does('engram-ops changes uninstall --node node-2');
    await asRoot('drop_in LimitNOFILE=20');
    expect(await desk.does('engram-ops changes list')).toMatch(
      /node-2: .*weaker.*\nAsk the owner: \S+local.conf on node-2/s,
    );
  });
});
