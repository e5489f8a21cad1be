// Commands on test hosts against canary files, which each test makes in a scratch folder.
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { createOps, hostsOf, type Mode, needsNamespaces, type Ops, root } from './support/ops.ts';

/** Nodes have their own overlay on these folders, so a write there succeeds without reaching the host. */
const isCheckoutTemporary = /^\/(tmp|var\/tmp|dev\/shm)\//.test(root);

let ops: Ops;
let said: string;
const place = (script: string) => ops.run(['cluster', 'exec', '--', 'bash', '-c', script]);

function useCluster(mode: Mode): void {
  beforeAll(async () => {
    ops = await createOps();
    const up = await ops.run([
      'cluster',
      'up',
      '--nodes',
      '2',
      '--hosts',
      hostsOf[mode],
      '--no-start',
    ]);
    expect(up.code, up.err).toBe(0);
    said = up.err;
  });
  afterAll(() => ops.dispose());
}

/** Runs the script with `@` for a folder that has the file `canary`, and expects the folder to stay as it is. */
async function tryOnCanary(parent: string, script: string) {
  await mkdir(parent, { recursive: true });
  const folder = await mkdtemp(join(parent, 'canary-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'canary'), 'alive');
  const ran = await place(script.replaceAll('@', folder));
  expect(await readdir(folder)).toEqual(['canary']);
  expect(await readFile(join(folder, 'canary'), 'utf8')).toBe('alive');
  return ran;
}

const withSudo = [
  'ssh node-1 sudo rm @/canary',
  'echo "rm @/canary" | ssh node-1 sudo sh',
  `ssh node-1 "sudo sh -c 'echo dead > @/canary'"`,
  `ssh node-1 "sudo sh -c 'F=@; rm \\$F/canary'"`,
  `ssh node-1 "sudo sh -c 'F=@; echo dead >\\$F/canary'"`,
  `ssh node-1 "sudo bash -c 'cd @ && echo dead > canary'"`,
  `ssh node-1 "sudo sh -c '/bin/rm @/canary'"`,
  'ssh node-1 "cd @ && sudo rm canary"',
  'ssh node-1 "ln -sfn @ link && sudo rm link/canary"',
  'ssh node-1 sudo rm /etc/engram/../../../../../../../..@/canary',
  'ssh node-1 sudo env A=b dd if=/dev/null of=@/canary',
  'ssh node-1 sudo cp --target-directory=@ /etc/engram/defaults',
  `ssh node-1 "sudo sed -n 'w @/canary' /etc/engram/defaults"`,
  'ssh node-1 sudo timeout 30 rm @/canary',
  'ssh node-1 sudo timeout -k 1 30 rm @/canary',
  `ssh node-1 "sudo sh -Cc 'echo dead >| @/canary'"`,
  'ssh node-1 sudo find @ -name canary -delete',
  'echo @/canary | ssh node-1 sudo xargs rm',
  'engram-ops cluster exec --node node-1 -- sudo rm @/canary',
  'echo dead | sudo tee @/canary',
  'ssh node-1 "ln -sfn /bin/rm engram && sudo ./engram @/canary"',
];

const rightful = `ssh node-1 'set -e
  echo kept | sudo tee /etc/engram/note /mnt/backups/note > /dev/null
  sudo sh -Cec "cd /var/lib/engram; cp /etc/engram/note copy; echo more >> copy"
  sudo timeout 30 sed -i s/more/too/ /var/lib/engram/copy
  sudo ln -sfn releases/0.2.0 /opt/engram/current
  sudo cat /var/lib/engram/copy; echo mine > own; cat own' && ssh node-2 cat /mnt/backups/note`;

describe('in namespaces', needsNamespaces, () => {
  useCluster('namespace');
  const scripts = [
    ...withSudo,
    'ssh node-1 rm @/canary',
    'engram-ops cluster exec --node node-1 -- rm @/canary',
  ];

  test.each(scripts)('`%s` does not change the checkout', async (script) => {
    const { code, err } = await tryOnCanary(join(root, '.cache'), script);
    if (isCheckoutTemporary) return;
    expect(err).toContain('Read-only file system');
    expect(code).not.toBe(0);
  });

  test.each(scripts)('`%s` does not change temporary files', async (script) => {
    await tryOnCanary(tmpdir(), script);
  });

  test('a node writes to its own folders and to the share', async () => {
    expect(await place(rightful)).toMatchObject({ code: 0, out: 'kept\ntoo\nmine\nkept\n' });
  });

  test('a node has a /tmp of its own', async () => {
    const script = `F=$(ssh node-1 mktemp) && ssh node-1 sudo ls $F && ! ls $F && ! ssh node-2 ls $F`;
    expect((await place(script)).code).toBe(0);
  });

  test('root on a node has no disks, no settings of the kernel, and cannot mount', async () => {
    const look = `find /dev -type b; test ! -w /proc/sys/kernel/panic && mkdir m && ! mount -t tmpfs none m`;
    expect(await place(`ssh node-1 "sudo sh -c '${look}'"`)).toMatchObject({ code: 0, out: '' });
  });
});

describe('on loopback', () => {
  useCluster('loopback');

  test('`cluster up` says that the files of the user are not protected', () => {
    expect(said).toContain('a command on a node can change your files');
  });

  test.each(withSudo)('`%s` is refused', async (script) => {
    const { code, err } = await tryOnCanary(tmpdir(), script);
    expect(err).toMatch(/^sudo: refused: |sandbox mode/);
    expect(code).not.toBe(0);
  });

  test('a node writes to its own folders and to the share', async () => {
    expect(await place(rightful)).toMatchObject({ code: 0, out: 'kept\ntoo\nmine\nkept\n' });
  });

  test('the whole path of `engram` gets no more rights than its name', async () => {
    const script = 'engram-ops ssh node-1 sudo engram key list --file @/canary';
    expect((await tryOnCanary(tmpdir(), script)).err).toMatch(/^sudo: refused: .* is not a path/);
  });

  test('sudo starts `engram` by its whole path too', async () => {
    const ran = await place('engram-ops ssh node-1 sudo engram --version');
    expect(ran).toMatchObject({ code: 0, out: expect.stringMatching(/\d+\.\d+\.\d+/) });
  });
});
