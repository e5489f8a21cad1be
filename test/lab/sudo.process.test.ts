// Root in the private project of another user, with that user's PATH and umask, as after `sudo env "PATH=$PATH"`.
import { chmodSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { createOps, root } from '../ops/support/ops.ts';
import { scratchFolder } from '../support/scratch.ts';
import { labEnv } from './lab.ts';

const slow = { tags: 'full', timeout: 600_000 };

/** Returns standard output. The project has the files of the package. */
async function runWithSudo(umask: string, script: string): Promise<string> {
  const home = await scratchFolder({
    'project/page.md':
      '---\ntitle: One\nrunbook: { risk: low, duration: 1m, prerequisites: [], rollback: None. }\n---\n\n## Look\n\n```bash\necho 1\n```\n\n```text expect\n1\n```\n',
    'project/lab.yml': `{ hosts: { a: {} }, ready: 'true' }`,
  });
  const bins = ['ops', 'lab', 'runner'].map((part) => `${home}/project/${part}/bin`);
  const ops = await createOps({ ...labEnv, SUDO_UID: '4711', SOURCE: root });
  onTestFinished(ops.dispose);
  const { code, out, err } = await ops.shell(`set -e; umask ${umask}; cd '${home}/project'
    PATH='${[...bins, dirname(process.execPath)].join(':')}:/usr/bin'
    tar -C "$SOURCE" --exclude='*.ts' -c build content deployments lab ops runner/bin scripts/setup | tar -x --no-same-permissions
    chown -R 4711:4711 ..
    ${script}`);
  expect(code, out + err).toBe(0);
  return out;
}

describe('under sudo', needsMachines, () => {
  test('a cluster in a private home gets namespaces, and the home stays private', async () => {
    const output = await runWithSudo(
      '022',
      `engram-ops cluster up --nodes 1 --json | jq -r .isolation
      engram-ops cluster exec -- ssh node-1 sudo hostname; stat -c %a:%u ..`,
    );
    expect(output).toBe('namespace\nnode-1\n700:4711\n');
  });

  test('machines serve with umask 077, and logins there have their own', slow, async () => {
    // The changed page makes for a new layer.
    const output = await runWithSudo(
      '077',
      `echo >>content/guides/labs.md
      engram-ops cluster up --hosts machines --nodes 1 --keys --tls >&2
      engram-ops cluster exec -- sh -ec 'engram-ops node list; umask'`,
    );
    expect(output).toBe('node-1\n0022\n');
  });

  test(
    'machines serve although the Node of the host needs a library that they lack',
    slow,
    async () => {
      const output = await runWithSudo(
        '022',
        `echo "$PWD" >>content/guides/labs.md; mkdir own
      ln -s "$(ldd "$(command -v node)" | grep -o '/[^ ]*libstdc++.so.6')" own/libnode++.so.6
      LC_ALL=C sed s/libstdc++.so.6/libnode++.so.6/ "$(command -v node)" >own/node; chmod +x own/node
      mkdir -p cache/engram-ops/machines
      export LD_LIBRARY_PATH=$PWD/own PATH=$PWD/own:$PATH XDG_CACHE_HOME=$PWD/cache
      ln -s "$RUNBOOK_LAB_CACHE"/debian-* cache/engram-ops/machines
      engram-ops cluster up --hosts machines --nodes 1 2>&1`,
      );
      expect(output).toMatch(/npm downloads node-linux.*serving/s);
    },
  );

  test('`list` without it says that root has a lab', slow, async () => {
    chmodSync(tmpdir(), 0o711);
    const output = await runWithSudo(
      '022',
      `trap 'runbook-lab down >&2' EXIT; runbook-lab up lab.yml >&2
      cp "$(command -v node)" lab/bin
      setpriv --reuid=4711 env -i HOME="$PWD" PATH="$PATH" runbook-lab list`,
    );
    expect(output).toContain('repeat this command with `sudo`');
  });

  test("the runner's files belong to the caller, unless a link leads them to a folder of root's", async () => {
    const output = await runWithSudo(
      '077',
      `mkdir roots; ln -s roots link
      runbook run page.md --reuse --report new/deep/report.json >&2
      runbook run page.md --report link/report.json >&2
      find .runbook new roots -uid 0`,
    );
    expect(output).toBe('roots\nroots/report.json\n');
  });

  test('the owner of a checkout gets what a command has built, and nothing else', async () => {
    const output = await runWithSudo(
      '077',
      `mkdir build/old ../outside; touch ../outside/secret moved
      until touch ../now; [ ../now -nt moved ]; do :; done
      sh scripts/setup/keep-owner.sh sh -c 'mkdir -p "dist/a b"; touch "dist/a b/new" other ../outside/new
        install -D -o 501 page.md node_modules/authors; install -o 501 page.md dist/theirs
        ln -s ../outside .cache; ln ../outside/secret dist/hard; mv moved dist; exit 7' || echo $?
      find . ../outside ! -uid 4711 | LC_ALL=C sort`,
    );
    expect(output.trim().split('\n')).toEqual([
      ...['7', '../outside', '../outside/new', '../outside/secret'],
      ...['./build/old', './dist/hard', './dist/moved', './dist/theirs', './other'],
    ]);
  });
});
