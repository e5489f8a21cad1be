// The state folder is a small file system in a mount namespace of the test's own.
import { describe, expect, onTestFinished, test } from 'vitest';
import { createOps, needsNamespaces } from './support/ops.ts';

async function runWith(options: string, prepare: string, words: string, wrapper = '') {
  const ops = await createOps();
  onTestFinished(() => ops.dispose());
  const script = `H=$ENGRAM_OPS_HOME; mount -t tmpfs -o ${options} tmpfs $H || exit; ${prepare}
    ${wrapper} ops/bin/engram-ops cluster ${words}; code=$?; rm -f $H/filler; ls -A $H; exit $code`;
  return { ...(await ops.shell(`unshare -rm sh -c '${script}'`)), home: ops.home };
}

describe('`cluster up`', needsNamespaces, () => {
  test.each([
    ['has no byte left', 'size=64k', 'cat /dev/zero >$H/filler 2>/dev/null', ''],
    ['has no file left', 'nr_inodes=2', '', ''],
    ['fills up during the start', 'nr_inodes=300', '', '--nodes 60 --no-start'],
  ])('says so and leaves nothing if the state folder %s', async (_, options, prepare, words) => {
    const { code, out, err, home } = await runWith(options, prepare, `up ${words}`);
    expect(err).toContain(`engram-ops: The disk of the state folder \`${home}\` is full\nhint: `);
    expect({ code, out }).toEqual({ code: 3, out: '' });
  });

  test('says so if the state folder is read-only', async () => {
    const { code, err } = await runWith('ro', '', 'up');
    expect(err).toMatch(/^engram-ops: Could not use .*: the file system is read-only\n/);
    expect(code).toBe(3);
  });
});

test('`cluster prepare` warns of a disk that nodes would report', needsNamespaces, async () => {
  // Without root, it builds no machines.
  const prepare = (mib: number) =>
    runWith('size=20m', `fallocate -l ${mib}M $H/filler`, 'prepare', 'unshare --map-user=1000');
  expect((await prepare(17)).err).toContain('less than 20% of the disk');
  expect((await prepare(15)).err).not.toContain('of the disk');
});
