// A folder as another team has it: the package file, and none of this checkout's programs but its Node.
import { cp, symlink } from 'node:fs/promises';
import { delimiter, join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished } from 'vitest';
import { lab, labEnv } from '../lab/lab.ts';
import { packRunner } from '../support/pack-runner.ts';
import { scratchFolder } from '../support/scratch.ts';

export const root = resolve(import.meta.dirname, '../..');

/** The examples are written for `engram-runbooks`. An empty folder gets `runbook-runner`, as in the guides. */
export async function teamFolder(example?: string) {
  const [folder, bin] = [await scratchFolder(), await scratchFolder()];
  const filter = (path: string) => !/\/(?:node_modules|dist|\.runbook|\.astro)$/.test(path);
  if (example) {
    await cp(join(root, 'examples', example), folder, { recursive: true, filter });
    await execa('npm', ['pack', '--silent', '--pack-destination', folder], { cwd: root });
  } else await packRunner(folder);
  await symlink(process.execPath, join(bin, 'node'));
  const others = `${process.env['PATH']}`
    .split(delimiter)
    .filter((entry) => !entry.startsWith(root));
  const inherited = Object.entries(process.env).filter(([name]) =>
    /^HOME$|proxy|_CERT|^npm_config_(?:registry|cafile)$/i.test(name),
  );
  const env = {
    ...Object.fromEntries(inherited),
    ...labEnv,
    PATH: [bin, ...others].join(delimiter),
    ASTRO_TELEMETRY_DISABLED: '1',
    npm_config_prefer_offline: 'true',
  };
  onTestFinished(async () => void (await lab('down', '--all')));
  const run = async (commands: string): Promise<string> => {
    const options = {
      cwd: folder,
      env,
      extendEnv: false,
      reject: false,
      all: true,
      stdin: 'ignore',
    } as const;
    const { exitCode, all } = await execa('sh', ['-ec', commands], options);
    expect(exitCode, `${commands}\n${all}`).toBe(0);
    return all;
  };
  return { folder, run };
}
