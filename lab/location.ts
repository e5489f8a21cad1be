// Where the lab's shell scripts are. The path leads through the package's root, so that it also holds in a bundle.
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';

export function scriptPath(
  name: string,
  folder:
    | 'machines'
    | 'namespaces'
    | 'containers'
    | 'outer'
    | 'bin'
    | 'audit'
    | 'lived-in' = 'machines',
): string {
  return fileURLToPath(new URL(`../lab/${folder}/${name}`, import.meta.url));
}

export function packageFolder(): string {
  return dirname(scriptPath('..'));
}

export function bundlePath(program: string): string {
  return fileURLToPath(new URL(`../build/${program}.cjs`, import.meta.url));
}

/** Starts the running `runbook-lab` again. */
export const labProgram = [process.execPath, process.argv[1] ?? ''] as const;
