// The examination in a real shell, with stand-ins for the programs whose answers this machine cannot give.
import { mkdir, writeFile } from 'node:fs/promises';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { linesOf, readSections, type Sections, sectionScript } from '../../host/index.ts';
import { readActivity } from '../../host/model/activity.ts';
import { readStorage } from '../../host/model/storage.ts';
import { examinationScript, recorderScript } from '../../host/shell/scripts.precomputed.ts';
import { needs } from '../support/needs.ts';
import { scratchFolder } from '../support/scratch.ts';
import { toSections } from './transcripts.ts';

/** `programs` are scripts by the names under which they are found. */
async function run(script: string, programs: Record<string, string> = {}) {
  const folder = await scratchFolder();
  for (const [name, text] of Object.entries(programs))
    await writeFile(`${folder}/${name}`, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  const prelude = `UNIT=db PID=0 SHORT_BYTES=20 SHORT_INODES=10\n${recorderScript}\n${examinationScript}`;
  const { stdout } = await execa('sh', ['-s'], {
    input: sectionScript({}, 60, `${prelude}\n${script}`),
    env: { PATH: `${folder}:${process.env['PATH']}` },
  });
  return readSections(stdout);
}

/** The sections that a test has not run count as empty. */
function readMeasured(some: Sections) {
  const sections = new Map([...toSections({ counters: [], volumes: [], sockets: [] }), ...some]);
  return readActivity([], sections, readStorage(sections));
}

describe('on a host', needs('Linux', process.platform === 'linux'), () => {
  test('of a line that may hold a secret, only the name leaves the host', async () => {
    const file = `${await scratchFolder()}/db.service`;
    const lines = ['TasksMax=9', 'Environment=TOKEN=hunter2', 'Environment="OPTS=--heap_size=9"'];
    await writeFile(file, lines.join('\n'));
    const read = async (terms: string) => {
      const systemctl = `echo 'FragmentPath=${file}'`;
      const sections = await run(`load_unit; report_directives ${terms}`, { systemctl });
      return linesOf(sections, 'directives').map((line) => line.slice(file.length).trim());
    };
    expect(await read('')).toEqual(['TasksMax TasksMax=9', 'Environment', 'Environment']);
    expect(await read('OPTS heap-size')).toEqual([
      'TasksMax TasksMax=9',
      'Environment',
      `heap-size ${lines[2]}`,
    ]);
  });

  test('the files of a volume are visited from the threshold on, unless it is read-only', async () => {
    const top = await scratchFolder();
    const rooms = {
      image: '100 0 9 1',
      bytes: '81 19 9 1',
      edge: '80 20 100 90',
      inodes: '1 99 100 91',
    };
    for (const name of Object.keys(rooms)) {
      await mkdir(`${top}/${name}`);
      await writeFile(`${top}/${name}/file`, 'text');
    }
    const rows = Object.entries(rooms).map(([name, room]) => `echo 100 ${room} ${top}/${name}`);
    const mounts = `MOUNTS='${top}/image squashfs ro,nodev'; report mounts 0 "$MOUNTS"`;
    const sections = await run(`${mounts}; read_clock; load_volumes; report_fillers`, {
      df: rows.join('\n'),
    });
    const storage = readStorage(sections);
    expect(storage.folders.map(({ path }) => path).sort()).toEqual([
      `${top}/bytes`,
      `${top}/inodes`,
    ]);
    expect(storage.volumes.map(({ mountPoint }) => mountPoint)).not.toContain(`${top}/image`);
  });

  test('a volume whose files are too many to visit says so', async () => {
    const sections = await run('SHORT=/srv; read_clock; report_fillers', { find: 'exit 124' });
    expect(readMeasured(sections).gaps).toMatchObject([{ what: 'all files below /srv' }]);
  });

  test('a unit is measured at any depth, and its memory is that of its control group', async () => {
    const top = await scratchFolder();
    const group = `${top}/kubepods.slice/burstable.slice/pod1.slice/cri-1.scope`;
    await mkdir(`${group}/inner.service`, { recursive: true });
    await writeFile(`${group}/cpu.stat`, 'usage_usec 1000\n');
    await writeFile(`${group}/memory.stat`, 'anon 300\nfile 9000\nshmem 20\n');
    const sleep = `/bin/sleep 0.1; echo 'usage_usec 501000' >'${group}/cpu.stat'`;
    const sections = await run(`CGROUPS='${top}'; report_counters; report_gauges`, { sleep });
    const activity = readMeasured(sections);
    expect(Object.keys(activity.rates).filter((name) => name.startsWith('cpu:'))).toEqual([
      'cpu:cri-1.scope',
    ]);
    expect(activity).toMatchObject({ memory: { 'cri-1.scope': 320 }, gaps: [] });
  });

  test('a host without counters of the CPUs says that they were not measured', async () => {
    const sections = await run(`CGROUPS='${await scratchFolder()}'; report_counters`, {
      sleep: '/bin/sleep 0.1',
    });
    expect(readMeasured(sections).gaps).toMatchObject([{ what: 'the use of the CPUs' }]);
  });
});
