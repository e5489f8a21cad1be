// The shell functions that examine any service, in a real shell.
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { collectorScript, readNetwork, readSections, sectionScript } from '../../host/index.ts';
import { needs } from '../support/needs.ts';
import { scratchFolder } from '../support/scratch.ts';

async function run(commands: Record<string, string>, prelude = '') {
  const input = sectionScript(commands, 60, `${collectorScript}\n${prelude}`);
  return readSections((await execa('sh', ['-s'], { input })).stdout);
}

describe('on a host', needs('Linux', process.platform === 'linux'), () => {
  test('a port that accepts and says nothing is reached, and a closed one is not', async () => {
    const server = createServer((socket) => socket.on('error', () => undefined).resume());
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    const probe = async () => {
      const sections = await run({ 'tcp:0': `probe_tcp 127.0.0.1 ${port}` });
      return readNetwork(sections, [{ id: 'a', address: '127.0.0.1', port }], {}).links[0]?.tcp;
    };
    expect(await probe()).toBe('answered');
    await once(server.close(), 'close');
    expect(await probe()).toBe('blocked');
  });

  test('of a line that may hold a secret, only the name leaves the host', async () => {
    const file = `${await scratchFolder()}/db.service`;
    const lines = ['TasksMax=9', 'Environment=TOKEN=hunter2', 'Environment="OPTS=--heap_size=9"'];
    await writeFile(file, lines.join('\n'));
    const sections = await run(
      { plain: 'print_directives', known: 'print_directives OPTS heap-size' },
      `systemctl() { echo 'FragmentPath=${file}'; }; load_unit db`,
    );
    const read = (name: string) =>
      sections.get(name)?.lines.map((line) => line.slice(file.length).trim());
    expect(read('plain')).toEqual(['TasksMax TasksMax=9', 'Environment', 'Environment']);
    expect(read('known')).toEqual(['TasksMax TasksMax=9', 'Environment', `heap-size ${lines[2]}`]);
  });
});
