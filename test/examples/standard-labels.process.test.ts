// The standard pages with labels as exporters really give them, and with a Prometheus that cannot measure.
// The hosts and the cluster are stand-ins that print what they were asked.
import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { addHosts, parseUnit } from '../../host/commands/arguments.ts';
import { listenOnLoopback } from '../lab/listen.ts';
import { scratchFolder } from '../support/scratch.ts';
import { root } from './team-folder.ts';

type Labels = Readonly<Record<string, string>>;

/** `ssh` passes its words through a second shell, as the real one does. */
const standIns = {
  'runbook-doctor': 'printf "%s\\n" "$*" >> calls; echo "$DOCTOR_SAYS"',
  ssh: 'shift; exec sh -c "$*"',
  systemctl: 'printf "%s\\n" "$*" >> calls; echo Result=success',
};

/** Runs a page for an alert, with a Prometheus that answers every request with 403. */
async function diagnose(page: string, labels: Labels, doctorSays: string) {
  const folder = await scratchFolder();
  const bin = join(folder, 'bin');
  await mkdir(bin);
  for (const [name, script] of Object.entries(standIns))
    await writeFile(join(bin, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  await cp(join(root, 'examples/standard/hosts', page), join(folder, page));
  await writeFile(join(folder, 'alert.json'), JSON.stringify({ alerts: [{ labels }] }));
  await writeFile(
    join(folder, 'runbook.config.mjs'),
    'export const config = { targets: { mock: {} } };',
  );
  const prometheus = createServer((_, response) => response.writeHead(403).end());
  const env = {
    NO_COLOR: '1',
    DOCTOR_SAYS: doctorSays,
    RUNBOOK_LOCKS: join(folder, 'locks'),
    PROMETHEUS_URL: `http://${await listenOnLoopback(prometheus)}`,
    PATH: [bin, join(root, 'host/bin'), process.env['PATH']].join(delimiter),
  };
  const words = ['run', page, '--target', 'mock', '--confirm', 'mock', '--alert', 'alert.json'];
  const options = { cwd: folder, env, reject: false, all: true } as const;
  const { all } = await execa(join(root, 'runner/bin/runbook'), words, options);
  return { all, calls: await readFile(join(folder, 'calls'), 'utf8').catch(() => '') };
}

const fileSystem = {
  alertname: 'NodeFilesystemAlmostOutOfSpace',
  instance: '[fd00::1]:9100',
  mountpoint: '/var/lib/kubelet/pods/0a-1b/volumes/kubernetes.io~csi/pvc-2c/mount',
};

test('a page reaches its remedy without a trend', async () => {
  const { all, calls } = await diagnose(
    'file-system-is-filling-up.md',
    fileSystem,
    'Short of space',
  );
  expect(calls, all).toBe(`fd00::1 --measure space:${fileSystem.mountpoint}\n`);
  expect(all).toContain('A person takes over at step `free-space`');
});

test('a page hands over, and says what to check, if its condition was not measured', async () => {
  const { all } = await diagnose('file-system-is-filling-up.md', fileSystem, 'Enough space');
  expect(all).toMatch(/The condition was not measured.*check PROMETHEUS_URL/s);
  expect(all).not.toContain('Unexpected exit code');
});

test('the name of a unit keeps its escapes', async () => {
  const name = 'systemd-fsck@dev-disk-by\\x2dlabel-data.service';
  const labels = { alertname: 'NodeSystemdServiceFailed', instance: 'web-1:9100', name };
  const { all, calls } = await diagnose('unit-fails.md', labels, 'No finding');
  expect(calls, all).toContain(`web-1 --unit ${name}\nshow ${name} `);
});

test('`runbook-doctor` takes such names, and no option or command in their place', () => {
  expect(addHosts('fd00::1,web-1')).toEqual(['fd00::1', 'web-1']);
  expect(parseUnit('a@b\\x2dc:1.service')).toBe('a@b\\x2dc:1.service');
  for (const word of ['-oProxyCommand=x', 'a;b', 'a\\', ':a'])
    for (const parse of [addHosts, parseUnit]) expect(() => parse(word)).toThrow();
});
