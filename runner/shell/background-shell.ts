// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// The shell code that starts a background job and polls its output, and the parser for the result.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Observation } from '../model/observation.ts';
import type { Step } from '../model/runbook.ts';
import { backgroundMark } from './background-mark.ts';
import { quoteForBash } from './quote.ts';
import type { Session } from './session.ts';
import { emptyObservation } from './shell-session.ts';
import { shellTextOf } from './step-code.ts';

/** A step in the background of a shell. */
export interface BackgroundJob {
  readonly step: Step;
  /** Value of its mark, and name of its folder in the session's scratch folder. */
  readonly id: string;
}

/**
 * Forked twice, so that the page's own `wait`, `jobs` and `$!` do not see it. It stays in the shell's process group and
 * ends with it. Its output goes to files, so the page can continue while it runs, locally or remotely.
 */
export function startText({ step, id }: BackgroundJob, { scratch }: Session): string {
  const code = quoteForBash(shellTextOf(step));
  const isolated = '20>&- 21>&- 22>&- 25>&- 26>&- 27>&-';
  return [
    `( umask 077; builtin cd -- ${scratch} && command mkdir ${id} && : >>${id}/o >>${id}/e ) &&`,
    `( ( __rb_d=${scratch}/${id}; builtin export ${backgroundMark}=${id};`,
    `builtin echo $BASHPID >"$__rb_d/pid";`,
    `( \\builtin eval ${code} ) >>"$__rb_d/o" 2>>"$__rb_d/e" </dev/null;`,
    `builtin echo $? >"$__rb_d/end" ) >/dev/null 2>&1 ${isolated} & )`,
  ].join(' ');
}

/** Begins the answer. Before it may be the output of a process that an earlier step has started. */
const lookMark = '__rb_look:';

/** First line: the exit code (empty while it runs) and the size of its standard output so far. Then both streams. */
export function lookText({ id }: BackgroundJob, { scratch }: Session): string {
  return [
    `( builtin cd -- ${scratch}/${id}; set +x;`,
    // Reads the exit code before the output, so that the output is complete if the job has ended.
    '__rb_x=; if [ -e end ]; then builtin read -r __rb_x <end;',
    'elif [ -s pid ] && ! builtin kill -0 "$(<pid)"; then [ -e end ] && builtin read -r __rb_x <end || __rb_x=137; fi;',
    `__rb_n=$(command wc -c <o); builtin echo ${lookMark}"\${__rb_x:--}" $__rb_n;`,
    'command head -c "$__rb_n" o; command cat e ) 2>/dev/null',
  ].join(' ');
}

export interface JobState {
  /** The job's output so far. While it runs, `ending` has no meaning. */
  readonly observation: Observation;
  readonly isOver: boolean;
}

export function readLook(asked: Observation, durationMs: number): JobState {
  const all = Buffer.from(asked.stdout);
  const markAt = all.indexOf(lookMark);
  const bytes = all.subarray(markAt < 0 ? all.length : markAt + lookMark.length);
  const headEnd = bytes.indexOf('\n');
  const [end = '-', size = '0'] = bytes.toString('latin1', 0, Math.max(0, headEnd)).split(' ');
  const errorAt = headEnd + 1 + Number(size);
  const isOver = end !== '-';
  return {
    isOver,
    observation: {
      ending: { kind: 'completed', exitCode: isOver ? Number(end) : 0 },
      stdout: bytes.subarray(headEnd + 1, errorAt),
      stderr: bytes.subarray(errorAt),
      droppedStdoutBytes: asked.droppedStdoutBytes,
      droppedStderrBytes: 0,
      durationMs,
    },
  };
}

/** Reads the same files directly if they are local. Undefined while the job runs, or if they are not accessible. */
export function readFiles(
  { id }: BackgroundJob,
  { scratchFolder }: Session,
): Observation | undefined {
  if (scratchFolder === undefined) return undefined;
  const read = (name: string): Buffer => readFileSync(join(scratchFolder, id, name));
  try {
    const exitCode = Number(read('end').toString('latin1'));
    const observation = emptyObservation({ kind: 'completed', exitCode });
    return { ...observation, stdout: read('o'), stderr: read('e') };
  } catch {
    return undefined;
  }
}
