// The releases on a host: which one it starts with, and whether another one is fit to be switched to.
import type { Host } from '../../client/host-file.ts';
import { configWord, remoteOn } from '../../client/ssh.ts';
import type { Defect, ReleaseHost } from '../../procedures/upgrade/state.ts';

/** Folder of the releases, as a shell expression for the host. */
const home = `"\${ENGRAM_HOME:-/opt/engram}"`;

/** Null if the login fails. */
export async function readReleaseHost({ node, environment }: Host): Promise<ReleaseHost | null> {
  const script = `echo "$(systemctl is-active engram)"
find ${home}/current -maxdepth 0 -printf '%T@ %l\\n' || true`;
  const { code, out } = await remoteOn(node, environment).run(script);
  if (code !== 0) return null;
  const [service = '', time = '0', target = ''] = out.trimEnd().split(/[\n ]/);
  const release = /([^/]+)\/?$/.exec(target)?.[1] ?? 'no release';
  return { service, release, switchedAt: Number(time) };
}

/** Compares the release with its published checksums on each host, and runs it there. */
export function readDefects(hosts: readonly Host[], version: string): Promise<readonly Defect[]> {
  const script = `cd ${home}/releases || exit
[ -d ${version} ] || { echo "${version} is not unpacked there"; exit 1; }
grep -F " ${version}/" SHA256SUMS | sha256sum --check --quiet - && ${version}/engram --version`;
  return listFailures(hosts, script);
}

/** Asks the release on each host whether it could start there. A new one may refuse settings that the old one accepts. */
export function readStartErrors(
  hosts: readonly Host[],
  version: string,
): Promise<readonly Defect[]> {
  const program = `${home}/releases/${version}/engram`;
  return listFailures(hosts, `sudo -n ${program} config check --config ${configWord}`);
}

async function listFailures(hosts: readonly Host[], script: string): Promise<readonly Defect[]> {
  const check = async ({ node, environment }: Host): Promise<readonly Defect[]> => {
    const { code, out, err } = await remoteOn(node, environment).run(script);
    const output = `${out}${err}`.split('\n').filter((line) => line.trim() !== '');
    return code === 0 ? [] : [{ node, output }];
  };
  return (await Promise.all(hosts.map(check))).flat();
}

/** Replaces the link in one step, so that a host never has none. */
export async function switchRelease(host: Host, version: string): Promise<void> {
  const script = `cd ${home} && sudo ln -sfn releases/${version} current.new && sudo mv -T current.new current`;
  await remoteOn(host.node, host.environment).runOrThrow(script, `was not switched to ${version}`);
}
