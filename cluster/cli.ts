/** The `engram` command: parses arguments, handles signals and sets exit codes. The node itself is in `start.ts`. */
import type { StartWork } from './cli/arguments.ts';
import type { PingWork } from './cli/ping-arguments.ts';
import { type CommandLine, parseCommandLine } from './cli/program.ts';
import type { NodeConfig } from './config.ts';
import { StartError, sentenceOf } from './errors.ts';
import { createSystemClock } from './io/clock.ts';
import { createJsonLogger } from './io/json-logger.ts';
import type { Logger } from './io/logger.ts';
import { createSystemRandom } from './io/random.ts';
import { createSystemDisk } from './io/system-disk.ts';
import { findRelease, newestRelease, type Release, releases } from './model/release.ts';
import { explainRefusal } from './node/disk/disk-failure.ts';
import type { FaultEdges } from './node/fault-edges.ts';
import type { RunningNode } from './start.ts';

/** 0 done, 1 the node could not start or continue, 2 wrong usage, 70 a bug. */
const exitCodes = { done: 0, failed: 1, usage: 2, bug: 70 } as const;

/** A graceful stop takes at most this long, ms; then the process just exits, which loses nothing acknowledged. */
const stopDeadlineMs = 8_000;

export type CliHooks = {
  /** Called once, when the node serves requests. */
  readonly onReady: () => void;
};

export async function runCli(argv: readonly string[], hooks: CliHooks): Promise<void> {
  // The reader of our output may have exited; that is no reason to stop.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  try {
    await run(parseCommandLine(argv, process.env), hooks);
  } catch (thrown) {
    fail(thrown);
  }
}

/** What a command does is loaded on demand, so that no command waits for the modules of another. */
async function run(line: CommandLine, hooks: CliHooks): Promise<void> {
  switch (line.kind) {
    case 'help':
      process.stdout.write(line.text);
      return;
    case 'wrong':
      process.stderr.write(`engram: ${line.message}\nhint: ${line.hint}\n`);
      process.exitCode = exitCodes.usage;
      return;
    case 'key': {
      const { runKeyCommand } = await import('./cli/key.ts');
      const { text, note } = await runKeyCommand(line.work, Date.now());
      process.stdout.write(text);
      if (note !== undefined) process.stderr.write(note);
      return;
    }
    case 'files': {
      const { runFileWork } = await import('./cli/file-work.ts');
      const { text, ok, note } = await runFileWork(line.work, {
        env: process.env,
        wallMs: Date.now(),
      });
      if (note !== undefined) process.stderr.write(note);
      return finish(text, ok);
    }
    case 'ping':
      return await ping(line);
  }
  const release = readRelease(process.env['ENGRAM_RELEASE']);
  if (release === null) return;
  if (line.kind === 'start') await start(line, release, hooks);
  else process.stdout.write(`engram ${release.version}\n`);
}

function finish(text: string, ok: boolean): void {
  process.stdout.write(text);
  process.exitCode = ok ? exitCodes.done : exitCodes.failed;
}

async function ping(work: PingWork): Promise<void> {
  const { runPing } = await import('./cli/ping.ts');
  const secretFile =
    work.secretFile ?? (await (await import('./cli/node-config.ts')).secretFileOfHost(process.env));
  const { text, answered } = await runPing(
    { ...work, secretFile },
    {
      clock: createSystemClock(),
      random: createSystemRandom(),
      hostsFile: process.env['ENGRAM_HOSTS'] ?? null,
      faultsFile: process.env['ENGRAM_PING_FAULTS'] ?? null,
    },
  );
  finish(text, answered);
}

async function start(args: StartWork, release: Release, hooks: CliHooks): Promise<void> {
  process.title = 'engram';
  const { port, logLevel } = args;
  const flags = {
    ...(port === null ? {} : { port }),
    ...(logLevel === null ? {} : { logLevel }),
  };
  const { loadConfig } = await import('./config.ts');
  const config = await loadConfig({ path: args.config, env: process.env, flags });
  if (args.exitWithParent) endWithParent();
  const node = await startWithSignals(config, release);
  printReady(config, node);
  hooks.onReady();
}

/** An installed program names its release; without a name it is the newest one. */
function readRelease(wanted: string | undefined): Release | null {
  const release = wanted === undefined ? newestRelease : findRelease(wanted);
  if (release !== null) return release;
  const known = releases.map(({ version }) => `\`${version}\``).join(' or ');
  process.stderr.write(`engram: Unexpected ENGRAM_RELEASE \`${wanted}\`, expected ${known}.\n`);
  process.exitCode = exitCodes.usage;
  return null;
}

/** A signal during the start ends the process at once: nothing has been acknowledged yet. */
async function startWithSignals(config: NodeConfig, release: Release): Promise<RunningNode> {
  const stopping = new AbortController();
  const faults = await createFaultEdges(config);
  const clock = faults?.clock ?? createSystemClock();
  const logger = createJsonLogger({
    nodeId: config.nodeId,
    level: config.logLevel,
    wallMs: () => clock.wallMs(),
    write: (line) => process.stderr.write(`${line}\n`),
  });
  let node: RunningNode | null = null;
  let signals = 0;
  for (const signal of ['SIGTERM', 'SIGINT'] as const) {
    process.on(signal, () => {
      logger.info('signal-received', { signal });
      if (node === null) process.exit(exitCodes.done);
      signals += 1;
      // Only a second signal cuts the stop short: the first may come while the node stops on the cluster's order.
      if (signals > 1) process.exit(exitCodes.failed);
      stopping.abort();
    });
  }
  const { startNode } = await import('./start.ts');
  const { startHttpServer } = await import('./http/server.ts');
  const { keepReserve } = await import('./node/disk/reserve.ts');
  const { systemIo } = await import('./node/node-io.ts');
  node = await startNode(config, {
    clock,
    disk: faults?.disk ?? createSystemDisk(),
    edges: { ...systemIo, serve: startHttpServer },
    logger,
    random: createSystemRandom(),
    release,
    faults,
    onStopRequested: () => stopping.abort(),
    onFatal: (reason) => {
      logger.error('node-failed', { reason });
      process.exit(exitCodes.failed);
    },
  });
  logger.info('node-started', {
    version: release.version,
    http: node.addresses.http,
    swim: node.addresses.swim,
  });
  keepReserve(config.dataRoot, config.storage.reserveBytes, logger);
  const started = node;
  const stop = (): void => void stopNode(started, logger);
  if (stopping.signal.aborted) stop();
  else stopping.signal.addEventListener('abort', stop);
  return started;
}

/** Null unless the configuration makes this a test node, on which faults can be injected at all edges. */
async function createFaultEdges({ testFaults }: NodeConfig): Promise<FaultEdges | null> {
  if (testFaults === null) return null;
  const { FaultEdges, readInitialFaults } = await import('./node/fault-edges.ts');
  return new FaultEdges(await readInitialFaults(testFaults.file), {
    disk: createSystemDisk(),
    clock: createSystemClock(),
    random: createSystemRandom(),
    losePower: () => process.kill(process.pid, 'SIGKILL'),
  });
}

async function stopNode(node: RunningNode, logger: Logger): Promise<void> {
  setTimeout(() => {
    logger.error('node-failed', {
      reason: `The stop took longer than ${stopDeadlineMs / 1_000} s.`,
    });
    process.exit(exitCodes.failed);
  }, stopDeadlineMs).unref();
  await node.stop();
  logger.info('node-stopped');
  process.exit(exitCodes.done);
}

function printReady(config: NodeConfig, { addresses: { http, swim } }: RunningNode): void {
  const line = { event: 'ready', node_id: config.nodeId, http, swim, pid: process.pid };
  process.stdout.write(`${JSON.stringify(line)}\n`);
}

/** The parent process holds the other end of standard input: when that closes, nothing supervises the node any more. */
function endWithParent(): void {
  process.stdin.resume();
  for (const event of ['end', 'close', 'error'] as const) {
    process.stdin.on(event, () => process.exit(exitCodes.done));
  }
}

function fail(thrown: unknown): never {
  if (thrown instanceof StartError) {
    const hint = thrown.hint === null ? '' : `hint: ${thrown.hint}\n`;
    process.stderr.write(`engram: ${thrown.message}\n${hint}`);
    process.exit(exitCodes.failed);
  }
  const reason = explainRefusal(thrown);
  if (reason !== null) {
    process.stderr.write(`engram: ${reason}\n`);
    process.exit(exitCodes.failed);
  }
  const stack = thrown instanceof Error ? thrown.stack : sentenceOf(thrown);
  process.stderr.write(`engram: this is a bug\n${stack}\n`);
  process.exit(exitCodes.bug);
}
