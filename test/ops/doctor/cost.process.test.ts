// @module-tag full
// What looks cost a host, counted on machines.
import { expect, onTestFinished, test } from 'vitest';
import { needsMachines } from '../support/machines.ts';
import { expectHealthy, openDesk, patience } from './desk.ts';

test('a healthy host starts its program twice in a look, and checks its configuration once in a wait', {
  ...needsMachines,
  tags: 'full',
  timeout: 240_000,
}, async () => {
  const desk = await openDesk(['--nodes', '3', '--profile', 'fast', '--keys']);
  onTestFinished(() => desk.ops.dispose());
  await desk.does(`on node-1 <<'END'
install -m 666 /dev/null /run/starts
printf '%s\\n' '#!/bin/sh' 'echo "$1" 2>/dev/null >>/run/starts' 'exec /opt/engram/current/engram "$@"' >/opt/counting
chmod 755 /opt/counting
drop_in ExecStart= 'ExecStart=/opt/counting start --config /etc/engram/engram.toml'; served
END`);
  await expectHealthy(desk);
  const listStarts = async (command: string): Promise<string[]> =>
    (
      await desk.does(
        `ssh node-1 ': >/run/starts'; ${command} >&2 || true; ssh node-1 sort /run/starts`,
      )
    )
      .trim()
      .split('\n');
  await expect.poll(() => listStarts('engram-ops doctor'), patience).toEqual(['config', 'ping']);
  await desk.does(`on node-2 <<'END'
restart() { systemctl stop engram; systemctl start --no-block engram; }
drop_in 'ExecStartPre=/usr/bin/tail -f /dev/null' TimeoutStartSec=infinity
END`);
  const wait = async () => (await listStarts('engram-ops doctor --first')).join(' ');
  await expect.poll(wait, patience).toMatch(/^config( ping){2,}$/);
});
