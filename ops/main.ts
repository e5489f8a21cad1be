// Entry point of engram-ops, and of a test cluster's reaper, supervisor and relays. Handles the terminal and the exit code.
import { enableCompileCache } from 'node:module';
import { fileURLToPath } from 'node:url';

enableCompileCache(fileURLToPath(new URL('../node_modules/.cache/engram', import.meta.url)));

// The reader of our output may exit early, as in `… | head`. The command still completes.
for (const stream of [process.stdout, process.stderr])
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE' && error.code !== 'EIO') throw error;
  });

const [verb, folder] = process.argv.slice(2);
if (verb === 'reap' && folder !== undefined) {
  void import('./testbed/index.ts').then(async ({ reapCluster }) =>
    process.exit(await reapCluster(folder)),
  );
} else if (verb === 'supervise' && folder !== undefined) {
  void import('./testbed/index.ts').then(({ superviseCluster }) => superviseCluster(folder));
} else if (verb === 'relay' && folder === undefined) {
  void import('../lab/index.ts').then(async ({ serveAsRelay }) => {
    await serveAsRelay();
    process.exit(0);
  });
} else if (verb === 'train') {
  void import('./commands/train/action.ts').then(async ({ train }) => {
    process.exitCode = await train(process.argv.slice(3));
  });
} else {
  void import('./commands/run.ts').then(async ({ runCli }) => {
    process.exitCode = await runCli(process.argv.slice(2));
    // An interrupted procedure has given up its marks, so the task that it has abandoned must not go on.
    if (process.exitCode === 130) process.exit();
  });
}
