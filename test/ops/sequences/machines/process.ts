// One command on the operator's machine, in a process group of its own, as a terminal would start it.
import { setTimeout as sleep } from 'node:timers/promises';
import { readCommand } from '../commands.ts';

const launch = `user=$1; shift
setsid env --default-signal USER="$user" bash -c 'echo $$; exec engram-ops "$@"' bash "$@" 2>&1 &
wait $! 2> /dev/null`;
const waiting = [
  'upgrade',
  'rollback',
  'restore',
  'revert',
  'restart',
  'restart-all',
  'add',
  'remove',
  'replace',
  'rebuild',
  'backup',
];
const taskMs = 700;
const aftermathMs = 1_500;
const limitMs = 240_000;

/** `hold` stops the process after a `part` of the `task` with this number. Task 0 is the time before the first. */
export function startCommand(bash, words, { operator, hold, planMs }) {
  const within = waiting.includes(readCommand(words).name) ? ['--within', '40s'] : [];
  const child = bash(launch, [operator, ...words, ...within], { reject: false });
  let received = '';
  let isOver = false;
  let isStopped = false;
  child.stdout.on('data', (chunk) => {
    received += chunk;
  });
  const printed = () => received.slice(received.indexOf('\n') + 1);
  const ended = child.then(async ({ exitCode }) => {
    isOver = true;
    clearTimeout(deadline);
    // A script that has reached a host runs to its end there, and must not be charged to the next command.
    if (exitCode >= 128) await sleep(aftermathMs);
    return { code: exitCode, text: printed() };
  });
  const send = (name) =>
    bash('kill -s "$1" -- "-$2"', [name, received.split('\n')[0]], { reject: false });
  const deadline = setTimeout(() => send('KILL'), limitMs);
  const countTasks = () => printed().match(/^(\[\d+\/\d+\]|node-\d+ +\d+ left)/gm)?.length ?? 0;

  async function reach({ task, part }) {
    // A command with a single task may not announce it, so it is held by the clock.
    const isSilent = readCommand(words).name === 'restart';
    while (!isOver && (!received.includes('\n') || (!isSilent && countTasks() < task)))
      await sleep(10);
    if (task === 0) await sleep(part * planMs);
    else await sleep(part * taskMs + (isSilent ? 2 * planMs : 0));
    isStopped = !isOver && (await send('STOP')).exitCode === 0;
    return isStopped;
  }

  return {
    ended,
    printed,
    held: hold ? reach(hold) : Promise.resolve(false),
    signal: send,
    async resume() {
      if (isStopped) await send('CONT');
      isStopped = false;
    },
  };
}
