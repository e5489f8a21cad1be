// A read-only layer with a program of this package, and a Node that only this program uses.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { bundlePath } from '../location.ts';
import { LabError } from '../system/error.ts';
import { run } from '../system/run.ts';
import { hashOf } from './debian.ts';
import { provideNode } from './node-binary.ts';

const install = `target=$1 program=$2 node=$3 home=/opt/$2; shift 3
[ ! -e "$target" ] || exit 0
umask 022; draft=$target.new; rm -rf "$draft"
install -D -m 644 -t "$draft$home" "$@"
ln "$node" "$draft$home/node"
printf '#!/bin/sh\\nexec %s/node %s.cjs "$@"\\n' "$home" "$home/$program" >"$draft$home/start"
install -D "$draft$home/start" "$draft/usr/local/bin/$program"
mv "$draft" "$target"`;

export async function provideProgram(debian: string, program: string): Promise<string> {
  const files = [program, `${program}-program`].map(bundlePath);
  if (!files.every(existsSync))
    throw new LabError('image-failed', `\`${program}\` has not been built`, [
      'In a checkout, run `sh scripts/set-up.sh run`.',
    ]);
  const cache = dirname(debian);
  const node = await provideNode(cache, debian);
  const key = [node, install, ...files.map((file) => readFileSync(file, 'utf8'))];
  const target = join(cache, `${program}-${hashOf(key.join('\n'))}`);
  await run([
    'flock',
    `${target}.lock`,
    'sh',
    '-euc',
    install,
    'sh',
    target,
    program,
    node,
    ...files,
  ]);
  return target;
}
