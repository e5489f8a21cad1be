// The package manager of a project, from `packageManager` in its package.json, or else from its lock file.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface PackageCommands {
  readonly lockFile: string;
  /** Installs what is locked, on a host that has only Node. */
  readonly install: string;
  /** Adds exact versions for development. */
  readonly add: string;
}

/** Runs the release of pnpm or Yarn that the project names. Node does not include Corepack, so npx fetches it. */
const corepack = 'npx --yes corepack@0.36.0';

const known = {
  npm: {
    lockFile: 'package-lock.json',
    install: 'npm ci',
    add: 'npm install --save-dev --save-exact',
  },
  pnpm: {
    lockFile: 'pnpm-lock.yaml',
    install: `${corepack} pnpm install --frozen-lockfile`,
    add: 'pnpm add --save-dev --save-exact',
  },
  yarn: {
    lockFile: 'yarn.lock',
    install: `${corepack} yarn install --frozen-lockfile`,
    add: 'yarn add --dev --exact',
  },
} as const satisfies Record<string, PackageCommands>;

export function findPackageCommands(cwd: string): PackageCommands {
  const has = (name: string): boolean => existsSync(join(cwd, name));
  const read = (name: string): string => (has(name) ? readFileSync(join(cwd, name), 'utf8') : '');
  const [, named, major] = /"packageManager"\s*:\s*"(\w+)@(\d+)/.exec(read('package.json')) ?? [];
  const found =
    Object.entries(known).find(([name]) => name === named)?.[1] ??
    Object.values(known).find(({ lockFile }) => has(lockFile)) ??
    known.npm;
  const isModernYarn =
    found === known.yarn && (Number(major) > 1 || /^__metadata:/m.test(read(found.lockFile)));
  // The later steps look for programs in `node_modules`.
  return isModernYarn
    ? { ...found, install: `YARN_NODE_LINKER=node-modules ${corepack} yarn install --immutable` }
    : found;
}
