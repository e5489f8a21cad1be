// Detects whether this machine allows namespaces, by trying: a container may forbid any of the steps.

import { execFile } from 'node:child_process';
import { programs } from '../layout.ts';
import { withoutMounting } from './place.ts';

/** The steps that a cluster needs, run in a temporary namespace. */
const trial = [
  'mount -t proc proc /proc',
  'mount --bind /etc/hosts /etc/hosts',
  `${withoutMounting} true`,
  'ip link add bridge0 type bridge',
  'ip link add pair0 type veth peer name pair1',
].join(' && ');

/** Undefined if namespaces work, otherwise the first line of the error. */
export function whyNoNamespaces(): Promise<string | undefined> {
  if (process.platform !== 'linux') return Promise.resolve(`${process.platform} has none`);
  const { promise, resolve } = Promise.withResolvers<string | undefined>();
  const words = ['--net', '--uts', '--mount', '--pid', '--fork', '--kill-child'];
  execFile(
    'sh',
    [programs.users, ...words, 'sh', '-c', trial],
    { timeout: 10_000 },
    (error, _stdout, stderr) => {
      if (error === null) resolve(undefined);
      else resolve(stderr.trim().split('\n')[0] || error.message);
    },
  );
  return promise;
}
