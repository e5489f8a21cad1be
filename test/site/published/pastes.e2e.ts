// A page is not green for the output of another run, command, node or release, and says why in the reader's words.
import { expect, test } from '@playwright/test';
import { Operator } from '../support/operator.ts';
import { paste } from '../support/paste.ts';

const majority = '/operations/cluster-management/majority-lost/';
const prompt = 'ops@operator:~$ ';

test('of a good plan and a refused one, the last counts', async ({ page }) => {
  const moment = '2026-01-05 09:59 UTC';
  await new Operator(page).open('/operations/distributed-backup-restore/point-in-time-recovery/', {
    TARGET: moment,
    BACKUPS: 'file:///mnt/backups',
  });
  await paste(page, 'archive-logs', 'All logs are archived');
  const command = `${prompt}engram-ops backup restore --source "$BACKUPS" --to "$TARGET" --without "$LOST_NODES" --dry-run`;
  const good = `Plan: restore the cluster to 2026-01-05T09:59:00.000Z\nYou gave the moment as ${moment}\nNothing has changed yet`;
  const refused = 'refused: the archived logs do not reach that moment';
  for (const text of [
    `${good}\n${refused}`,
    [command, good, command, refused, prompt].join('\n'),
  ]) {
    const result = await paste(page, 'dry-run', text);
    await expect(result).toContainText(`Not as expected. ${refused}`);
  }
  const corrected = [command, refused, command, good, prompt].join('\n');
  await expect(await paste(page, 'dry-run', corrected)).toContainText('Your output is as expected');
});

test('the output of another command does not lead to a rebuild by itself', async ({ page }) => {
  await new Operator(page).open(majority);
  const other = `${prompt}engram-ops doctor --node db-b\nlog-damaged  db-b  critical\n${prompt}`;
  const result = await paste(page, 'diagnose', other);
  await expect(result).toContainText('output of engram-ops doctor --node db-b, which is not');
  await expect(result.locator('.next')).toHaveCount(0);
});

test('a freeze of other nodes is not as expected', async ({ page }) => {
  const operator = new Operator(page);
  await operator.open(`${majority}#save-what-the-remaining-nodes-have`);
  const question = page.locator('#step-name-remaining');
  await operator.click(undefined, { REMAINING: 'db-a, db-b' }, undefined, question);
  await expect(await paste(page, 'save-remaining', 'Frozen and saved: db-c,db-d')).toContainText(
    'This output is for db-c,db-d, and you have chosen db-a,db-b',
  );
});

test('the upgrade names the other release of a plan, a refusal or a result', async ({ page }) => {
  await new Operator(page).open('/operations/rolling-upgrades/rolling-upgrade/', {
    TARGET_VERSION: '0.2.0',
    BACKUPS: 'none',
    FINALIZE: 'true',
  });
  for (const [step, text] of [
    ['plan-upgrade', 'Plan: upgrade from 0.2.0 to 0.3.0\nNothing has changed yet'],
    ['plan-upgrade', 'refused: release 0.3.0 is missing on db-a\n  0.3.0 is not unpacked there'],
    ['finalize', 'Finalized at 0.3.0: nodes can no longer go back to an older release'],
  ] as const) {
    const result = await paste(page, step, text);
    await expect(result).toContainText('This output is for 0.3.0, and you have chosen 0.2.0');
    await expect(result).toHaveAttribute('data-verdict', 'failed');
  }
});
