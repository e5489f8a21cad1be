// What `runbook-lab` says before it starts anything.
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { adviseInstall } from '../../lab/index.ts';
import { scratchFolder } from '../support/scratch.ts';
import { lab, program } from './lab.ts';

test.for([
  ['apt', '`apt install systemd-container iproute2`'],
  ['dnf', '`dnf install systemd-container iproute`'],
  ['pacman', '`pacman -S systemd iproute2`'],
] as const)('a system with %s gets its own command for missing programs', ([tool, command]) => {
  expect(adviseInstall(['systemd-nspawn', 'ip'], (name) => name === tool)).toContain(command);
});

test("a system without Debian's tools is sent to the container", () => {
  expect(adviseInstall(['mmdebstrap'], (name) => name === 'dnf')).toContain(
    'runbook-lab container --',
  );
});

test.for([
  ['--', 'Expected a command'],
  ['--engine lxc -- true', 'expected docker or podman'],
  ['--base -- true', 'Expected a value after --base'],
  ['--fast -- true', 'Unexpected option --fast'],
] as const)('`container %s` is a usage error', async ([words, message]) => {
  const { exitCode, stderr } = await lab('container', ...words.split(' '));
  expect(stderr).toContain(message);
  expect(exitCode).toBe(2);
});

test('an engine that does not answer is quoted, with what to do', async () => {
  const bin = await scratchFolder({ docker: '#!/bin/sh\necho permission denied >&2; exit 1' });
  chmodSync(join(bin, 'docker'), 0o755);
  const env = { PATH: `${bin}:${process.env['PATH']}` };
  const { exitCode, stderr } = await execa({
    env,
    reject: false,
  })`${program} container --engine docker -- true`;
  expect(stderr).toMatch(/group docker\n {2}docker: permission denied/);
  expect(exitCode).toBe(3);
});
