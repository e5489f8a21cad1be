// Labs on real machines. Faults are judged by what a client of the service sees, not by the lab's own probes.
import { existsSync, globSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { childrenOf, statusOf } from '../../lab/system/processes.ts';
import { needsMachines } from '../ops/support/machines.ts';
import { lab, labEnv, program } from './lab.ts';

function write(name: string, text: string): string {
  writeFileSync(join(tmpdir(), name), text);
  return join(tmpdir(), name);
}

write(
  'web.service',
  '[Service]\nExecStart=/usr/lib/monitoring/prometheus-blackbox-exporter --config.file=/etc/prometheus/blackbox.yml\n[Install]\nWantedBy=multi-user.target\n',
);
const web = write(
  'web.yml',
  `hosts:
  web:
    names: [a, b]
    files: { /etc/systemd/system/web.service: web.service }
    service: { unit: web, ports: [9115], data: /srv/web, dataMiB: 4 }
ready: curl -f a:9115`,
);
const bare = (setup: string) =>
  write('bare.yml', `hosts: { one: { setup: '${setup}' } }\nready: 'true'`);

const on = (host: string, script: string) => lab('shell', host, '--', 'sh', '-c', script);
const serves = async (from = 'a') => !(await on(from, 'curl -fs --max-time 2 b:9115')).failed;
const inject = (words: string) => lab('fault', 'inject', ...words.split(' '));

afterAll(() => lab('down', '--all'));

test('without the programs for machines, one line says what a lab needs', async () => {
  const { exitCode, stderr } = await execa(
    process.execPath,
    [join(program, '../../main.ts'), 'up', web],
    {
      env: { ...labEnv, PATH: '/nowhere' },
      reject: false,
    },
  );
  expect(stderr).toMatch(/^runbook-lab: Cannot start machines .*needs root.*systemd-container.*$/);
  expect(exitCode).toBe(3);
});

describe('a running lab', needsMachines, () => {
  beforeAll(async () => {
    const { exitCode, stderr } = await lab('up', web);
    expect(exitCode, stderr).toBe(0);
  });
  afterEach(() => lab('fault', 'clear', '--all'));
  afterAll(() => lab('down'));

  test.for([
    ['partition --sides a/b', true],
    ['drop --from b --to a', true],
    ['delay --from b --to a --by 3s', true],
    ['pause --host b', false],
    ['kill --host b', false],
  ] as const)('`%s` stops a client until it is cleared', async ([fault, isOnLink]) => {
    expect(await inject(fault)).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await serves()).toBe(false);
    await expect.poll(() => serves('operator')).toBe(isOnLink);
    await lab('fault', 'clear', '--all');
    await expect.poll(() => serves()).toBe(true);
  });

  test('a delayed answer arrives although the server has hung up', async () => {
    expect((await inject('delay --from b --to a --by 300ms')).exitCode).toBe(0);
    expect((await on('a', 'curl -s --http1.0 b:9115/-/healthy')).stdout).toBe('Healthy');
  });

  test('a slow service is mostly stopped, and still answers', async () => {
    await inject('slow-node --host b');
    await expect
      .poll(
        async () =>
          (await on('b', 'ps -o state= -p $(systemctl show web --value -p MainPID)')).stdout,
      )
      .toBe('T');
    await expect.poll(() => serves()).toBe(true);
  });

  test('a full disk refuses writes, and `--for` ends it', async () => {
    const written = async () => (await on('b', 'sudo cp /etc/passwd /srv/web')).stderr;
    await inject('full-disk --host b');
    expect(await written()).toContain('No space left');
    await inject('full-disk --host b --for 100ms');
    await expect.poll(written).toBe('');
  });

  test('a fault that cannot act exits with 3 and is not listed; an unknown host is a usage error', async () => {
    await inject('kill --host b');
    expect((await inject('pause --host b')).exitCode).toBe(3);
    expect((await inject('full-disk --host operator')).exitCode).toBe(3);
    expect((await inject('kill --host c')).exitCode).toBe(2);
    expect((await lab('fault', 'list')).stdout).toBe('injected kill b');
  });

  test('a scenario has the faults and the names, and a page has neither', async () => {
    const [{ shell, scenarioShell }] = JSON.parse((await lab('list', '--json')).stdout).labs;
    const look = `sh -c 'echo "$LAB_HOSTS_WEB"; /mnt/lab/runbook-lab fault list'`;
    const run = execa({ shell: true, reject: false, stdin: 'ignore' });
    expect(await run(`${shell} ${look}`)).toMatchObject({ stdout: '', exitCode: 127 });
    expect((await run(`${scenarioShell} ${look}`)).stdout).toBe('a b\nno faults');
  });

  test('a shell goes on after it was stopped for a moment, as by a shutdown', async () => {
    const wake = 'until ps -o state= -p $$ | grep -q T; do :; done; kill -CONT $$';
    expect((await on('b', `(${wake}) & kill -STOP $$; exit 7`)).exitCode).toBe(7);
  });

  test('a host keeps its data and starts its service after a reboot, which ends a delay', async () => {
    await inject('delay --from a --to b --by 50ms');
    await on('operator', 'ssh b "sudo touch /srv/web/kept /run/old; sudo systemctl reboot"');
    await expect
      .poll(async () => (await on('b', 'ls /srv/web/kept /run/old')).stdout, { timeout: 90_000 })
      .toBe('/srv/web/kept');
    await expect.poll(() => serves()).toBe(true);
    expect((await lab('fault', 'list')).stdout).toBe('no faults');
  });
});

describe('nothing is left', needsMachines, () => {
  const labs = () =>
    existsSync(labEnv.RUNBOOK_LAB_HOME) ? readdirSync(labEnv.RUNBOOK_LAB_HOME) : [];
  const family = (pid: number): number[] => [pid, ...childrenOf(pid).flatMap(family)];

  test.for(['down', 'SIGKILL'])('after %s', async (how) => {
    await lab('up', bare('true'));
    const { supervisor: reaper } = JSON.parse(
      readFileSync(join(labEnv.RUNBOOK_LAB_HOME, `${labs()[0]}/lab.json`), 'utf8'),
    );
    const groups = () => globSync(`/sys/fs/cgroup/{,*/}runbook-lab-${reaper.pid}-*`);
    const pids = family(reaper.pid);
    expect(pids.length).toBeGreaterThan(10);
    expect(groups()).not.toEqual([]);
    if (how === 'down') await lab('down');
    else process.kill(reaper.pid, 'SIGKILL');
    await expect.poll(() => pids.filter((pid) => statusOf(pid))).toEqual([]);
    expect((await lab('list')).stdout).toBe('no lab is running');
    expect([...labs(), ...groups()]).toEqual([]);
  });

  test('after a failed set-up, which is named with its line', async () => {
    const { exitCode, stderr } = await lab('up', bare('cat /absent'));
    expect(stderr).toMatch(
      /`setup` failed on `one-1`\n.*No such file.*\n {2}line 1 failed: cat \/absent/,
    );
    expect([exitCode, labs()]).toEqual([3, []]);
  });

  test('but `--keep` lets a person inspect a failed set-up, in which a crashed unit could be started again', async () => {
    onTestFinished(async () => void (await lab('down', '--all')));
    const setup =
      'printf "%s\\n" [Service] Restart=on-failure "ExecStart=cat /late" > /etc/systemd/system/odd.service; systemctl start odd; until systemctl -q is-failed odd; do true; done; touch /late; systemctl restart odd; systemd-run -u gone --wait cat /absent || { journalctl --sync; false; }';
    const { exitCode, stderr } = await lab('up', bare(setup), '--keep');
    expect(exitCode).toBe(3);
    expect(stderr).toMatch(/journal of one-1:.*gone.service: Failed/s);
    expect((await lab('shell', '--', 'ssh', 'one-1', 'ls', '/late')).stdout).toBe('/late');
    await lab('down');
    expect(labs()).toEqual([]);
  });

  test('after Ctrl-C', async () => {
    const up = lab('up', bare('tail -f /dev/null'));
    for await (const line of up.iterable({ from: 'stderr' }))
      if (line.endsWith('up one')) up.kill('SIGINT');
    expect((await up).signal).toBe('SIGINT');
    await expect.poll(labs).toEqual([]);
  });

  test('after its time', async () => {
    expect((await lab('up', bare('true'), '--ttl', '1s')).exitCode).toBe(0);
    await expect.poll(labs).toEqual([]);
  });
});
