// The releases on a host: which one it starts with, and whether another one is fit to be switched to.
import { Refusal } from '../../cli/failure.ts';
import type { Host } from '../../client/host-file.ts';
import { remoteOn } from '../../client/ssh.ts';

/** Folder of the releases, as a shell expression for the host. */
export const home = `"\${ENGRAM_HOME:-/opt/engram}"`;

export type Link = {
  readonly node: string;
  readonly release: string;
  /** When the link was made, in Unix seconds. */
  readonly switchedAt: number;
};

export async function readLink({ node, environment }: Host): Promise<Link> {
  const script = `find ${home}/current -maxdepth 0 -printf '%T@ %l\\n'`;
  const out = await remoteOn(node, environment).runOrThrow(
    script,
    'did not say which release it has',
  );
  const [time = '', target = ''] = out.trim().split(' ');
  return { node, release: /([^/]*)\/?$/.exec(target)?.[1] ?? '', switchedAt: Number(time) };
}

/** Compares the release with its published checksums on every host, and runs it there, before any node is stopped for it. */
export async function requireIntact(hosts: readonly Host[], version: string): Promise<void> {
  const script = `cd ${home}/releases && grep -F " ${version}/" SHA256SUMS | sha256sum --check --quiet - &&
  ${version}/engram --version`;
  for (const { node, environment } of hosts) {
    const { code, out, err } = await remoteOn(node, environment).run(script);
    if (code === 0) continue;
    throw new Refusal(
      `refused: release ${version} is missing or damaged on ${node}, or does not run there`,
      {
        details: `${out}${err}`
          .split('\n')
          .filter((line) => line.trim() !== '')
          .slice(0, 5),
        hint: 'unpack it again in /opt/engram/releases on that host, and add its checksums to SHA256SUMS there',
      },
    );
  }
}

/** Replaces the link in one step, so that a host never has none. */
export async function switchRelease(host: Host, version: string): Promise<void> {
  const script = `cd ${home} && sudo ln -sfn releases/${version} current.new && sudo mv -T current.new current`;
  await remoteOn(host.node, host.environment).runOrThrow(script, `was not switched to ${version}`);
}
