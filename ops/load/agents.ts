// Generators on other hosts, over ssh. Both ends of the protocol, which is lines of text:
//   to the agent: its order as JSON; `go` when all agents are ready. The end of its input stops it.
//   from the agent: `ready`; `progress JSON` every second; its part.
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { Failure } from '../cli/failure.ts';
import { print, printJson } from '../cli/output.ts';
import { type Access, adoptAccess, currentAccess } from '../client/credentials.ts';
import { announceStart, dropGreeting } from '../client/greeting.ts';
import { loginTo } from '../client/ssh.ts';
import { type Assignment, type GeneratorHooks, generate } from './generator.ts';
import { type GeneratorResult, readGeneratorResults } from './generator-result.ts';
import type { LoadProgress } from './measured-load.ts';

/** The key travels on standard input, so it is in no list of processes and on no disk. */
type AgentRequest = Assignment & { readonly access: Access };

/** A host with a release of Engram has the program, but not on its PATH. */
const agentCommand = 'PATH="$PATH:/opt/engram/current" exec engram-ops load agent';
/** Time for the login, the preparation and the last answers. */
const marginMs = 120_000;

export async function generateOn(
  hosts: readonly string[],
  { plan, nodes }: Omit<Assignment, 'shard'>,
  hooks: GeneratorHooks & { readonly environment: NodeJS.ProcessEnv },
): Promise<readonly GeneratorResult[]> {
  const latest = new Map<number, LoadProgress>();
  // A pid means nothing on another host.
  const common = {
    plan,
    nodes: nodes.map(({ id, url }) => ({ id, url })),
    access: currentAccess(),
  };
  const agents = hosts.map((host, index) =>
    startAgent(
      host,
      { ...common, shard: { index, count: hosts.length } },
      hooks.environment,
      (progress) => {
        latest.set(index, progress);
        const sum = (field: keyof LoadProgress) =>
          [...latest.values()].reduce((all, one) => all + one[field], 0);
        hooks.onProgress({
          ...progress,
          ok: sum('ok'),
          errors: sum('errors'),
          waiting: sum('waiting'),
        });
      },
    ),
  );
  const stopAll = (): void => {
    for (const { input } of agents) input.end();
  };
  hooks.signal.addEventListener('abort', stopAll);
  try {
    const parts = Promise.all(agents.map(({ part }) => part));
    await Promise.race([parts, Promise.all(agents.map(({ ready }) => ready))]);
    await hooks.ready?.();
    if (hooks.signal.aborted) stopAll();
    else for (const { input } of agents) input.write('go\n');
    return await parts;
  } finally {
    hooks.signal.removeEventListener('abort', stopAll);
    stopAll();
  }
}

function startAgent(
  host: string,
  request: AgentRequest,
  env: NodeJS.ProcessEnv,
  onProgress: GeneratorHooks['onProgress'],
) {
  const [program = '', ...args] = loginTo(host);
  const timeout = Math.ceil(request.plan.warmUp + request.plan.duration + marginMs);
  // Detached: Ctrl-C must not end ssh before the agent has sent its part.
  const child = spawn(program, [...args, announceStart(agentCommand)], {
    env,
    detached: true,
    signal: AbortSignal.timeout(timeout),
  });
  const ready = Promise.withResolvers<void>();
  let output = '';
  let errors = '';
  const noteError = (text: string) => (errors += text);
  child.stderr.pipe(dropGreeting(noteError)).on('data', noteError);
  child.on('error', (error) => (errors += error.message));
  // An agent that has ended is reported below.
  child.stdin.on('error', () => undefined);
  child.stdin.write(`${JSON.stringify(request)}\n`);
  createInterface({ input: child.stdout.pipe(dropGreeting(noteError)) }).on('line', (line) => {
    if (line === 'ready') ready.resolve();
    else if (/^progress \{.*\}$/.test(line)) onProgress(JSON.parse(line.slice('progress '.length)));
    else output += `${line}\n`;
  });
  const part = new Promise((resolve) => child.once('close', resolve)).then(() => {
    const [found] = readGeneratorResults(output, `The agent on ${host}`);
    if (found !== undefined) return found;
    throw new Failure('could-not', `The agent on ${host} ended without a result`, {
      details: errors.trim().split('\n').slice(-5),
      hint: `check that \`ssh ${host} engram-ops --version\` works without a password`,
    });
  });
  return { input: child.stdin, ready: ready.promise, part };
}

/** `load agent`. */
export async function serveAsAgent(): Promise<void> {
  const reader = createInterface({ input: process.stdin });
  const lines = reader[Symbol.asyncIterator]();
  const stop = new AbortController();
  reader.once('close', () => stop.abort());
  try {
    const { value: line = '' } = await lines.next();
    if (!/^\{"plan":.*\}$/.test(line))
      throw new Failure(
        'usage',
        'An agent gets its order from `engram-ops load run --agents HOSTS`',
      );
    const request = JSON.parse(line) as AgentRequest;
    adoptAccess(request.access);
    const part = await generate(request, {
      signal: stop.signal,
      onProgress: (progress) => print(`progress ${JSON.stringify(progress)}`),
      ready: async () => {
        print('ready');
        await lines.next();
      },
    });
    printJson(part);
  } finally {
    process.stdin.destroy();
  }
}
