// Runs a command line in the operator's pod, because the nodes cannot be reached from outside Kubernetes.
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import * as shlex from 'shlex';
import { Failure } from '../cli/failure.ts';
import { runProgram } from '../cli/run-program.ts';
import { readTextFile } from '../cli/text-file.ts';

const inputs = ['--baseline', '--workload', '--notices'];
const outputs = ['--record', '--bundle'];
const copyMs = 120_000;
const started = 'engram-ops-started\n';
const hint =
  'check the context and its namespace with `kubectl config get-contexts`; for a cluster on hosts, run `engram-ops config unset ENGRAM_OPS_POD`';

/** Kubernetes does not end a command whose caller has gone, but it closes its input. */
const untilInputEnds = `exec 3<&0
engram-ops "$@" & command=$!
{ cat <&3; kill $command; } >/dev/null 2>&1 &
wait $command`;

/** `pod`: as `kubectl exec` takes it. The files of `inputs` and `outputs` are those of this machine. */
export async function runInPod(pod: string, given: readonly string[]): Promise<number> {
  const words = given.flatMap((word) => {
    const option = [...inputs, ...outputs].find((name) => word.startsWith(`${name}=`));
    return option === undefined ? [word] : [option, word.slice(option.length + 1)];
  });
  const { ENGRAM_NOTICES_FILE: notices } = process.env;
  if (notices && words[0] === 'doctor' && !words.includes('--notices'))
    words.push('--notices', notices);
  const files = words.flatMap((here, at) => {
    const option = words[at - 1] ?? '';
    if (![...inputs, ...outputs].includes(option)) return [];
    if (option === '--bundle' && existsSync(here))
      throw new Failure(
        'usage',
        `Unexpected --bundle \`${here}\`, expected a file that does not exist yet`,
      );
    return { at, here, there: `/tmp/${randomUUID()}`, isInput: inputs.includes(option) };
  });
  for (const { at, here, there, isInput } of files) {
    words[at] = there;
    if (isInput) await copy(pod, `cat >${there}`, readTextFile(here, 'the file'));
  }
  const code = await follow(pod, words, (text) =>
    files.reduce((shown, { here, there }) => shown.replaceAll(there, () => here), text),
  );
  for (const { here, there, isInput } of files) {
    const text = await copy(pod, `[ ! -e ${there} ] || { cat ${there} && rm ${there}; }`, '');
    if (!isInput && text !== '') writeFileSync(here, text, { mode: 0o600 });
  }
  return code;
}

function execArguments(pod: string, script: string): readonly string[] {
  return ['exec', '--stdin', '--quiet', pod, '--', 'bash', '-c', script, 'engram-ops'];
}

function unreachable(pod: string, said: string): Failure {
  return new Failure('could-not', `kubectl could not run a command in ${pod}`, {
    details: said.trim().split('\n'),
    hint,
  });
}

async function copy(pod: string, script: string, input: string): Promise<string> {
  const { code, out, err } = await runProgram(
    ['kubectl', ...execArguments(pod, script)],
    process.env,
    copyMs,
    input,
  );
  if (code === 0) return out;
  throw unreachable(pod, err);
}

/** kubectl's own failures have exit code 1, which would read as a failed check. So the pod says when it has started. */
function follow(
  pod: string,
  words: readonly string[],
  show: (text: string) => string,
): Promise<number> {
  const readsInput = words.includes('-');
  const { ENGRAM_CLUSTER_ID: id } = process.env;
  const pin = id ? `export ENGRAM_CLUSTER_ID=${shlex.quote(id)}\n` : '';
  const script = `${pin}echo >&2 ${started}${readsInput ? 'exec engram-ops "$@"' : untilInputEnds}`;
  const child = spawn('kubectl', [...execArguments(pod, script), ...words], {
    stdio: [readsInput ? 'inherit' : 'pipe', 'pipe', 'pipe'],
  });
  let early = '';
  child.stdout?.setEncoding('utf8').on('data', (text: string) => process.stdout.write(show(text)));
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    const isEarly = !early.includes(started);
    if (isEarly) early += text;
    if (!early.includes(started)) return;
    const own = isEarly ? early.replace(started, '') : text;
    process.stderr.write(show(own.replace(/^command terminated with exit code \d+\n/m, '')));
  });
  return new Promise((resolve, reject) => {
    child.once('error', ({ message }) => reject(unreachable(pod, message)));
    child.once('close', (code) =>
      code !== null && early.includes(started) ? resolve(code) : reject(unreachable(pod, early)),
    );
  });
}
