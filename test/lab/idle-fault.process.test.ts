// A fault that is set up without an error may still have no effect.
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { scratchFolder } from '../support/scratch.ts';
import { lab } from './lab.ts';

const unit = `[Service]
ExecStart=/usr/lib/monitoring/prometheus-blackbox-exporter --config.file=/etc/prometheus/blackbox.yml
[Install]
WantedBy=multi-user.target
`;

/** A delay redirects connections, which needs connection tracking. Busy servers often turn that off. */
const untracked = `hosts:
  web:
    names: [a, b]
    files: { /etc/systemd/system/web.service: web.service }
    service: { unit: web, ports: [9115] }
    setup: |
      for hook in prerouting output; do
        nft "table ip own { chain on_$hook { type filter hook $hook priority -300; notrack; }; }"
      done
ready: 'true'`;

test('a delay that packets bypass exits with 3, and is not listed', needsMachines, async () => {
  const folder = await scratchFolder({ 'lab.yml': untracked, 'web.service': unit });
  onTestFinished(async () => void (await lab('down')));
  const { exitCode, stderr } = await lab('up', join(folder, 'lab.yml'));
  expect(exitCode, stderr).toBe(0);
  expect(await lab(...'fault inject delay --from a --to b --by 10s'.split(' '))).toMatchObject({
    exitCode: 3,
    stderr: expect.stringContaining('did not show the delay'),
  });
  expect((await lab('fault', 'list')).stdout).toBe('no faults');
});
