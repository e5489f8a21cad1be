// Types commands as a careful operator does: first the plan, then the run, and after a stop what the message advises.
import { procedures, readCommand } from './commands.ts';
import { readAdvice, readOutput } from './judge/output.ts';
import { listMarks } from './judge/truth.ts';

export class Operator {
  /** How often each command has ended in each way. */
  tally = {};
  #world;
  #judge;
  #log;

  constructor(world, judge, log) {
    this.#world = world;
    this.#judge = judge;
    this.#log = log;
  }

  /** Starts a command, and holds it at `point`, if it gets that far. `more` goes to the judge. */
  async begin(words, { operator = 'alice', point, spoil, ...more } = {}) {
    const command = readCommand(words);
    const before = this.#judge.truth;
    const plan = await this.#plan(command, operator);
    const count = Math.max(1, plan?.listed.length ?? 1);
    const toTask = (fraction) => (fraction === undefined ? 0 : 1 + Math.floor(fraction * count));
    this.#log(`${operator}$ engram-ops ${words.join(' ')}`);
    const process = this.#world.start(words, {
      operator,
      hold: point && { task: toTask(point.task), part: point.part },
      spoil: spoil && { ...spoil, task: toTask(spoil.task) },
    });
    const isHeld = await process.held;
    if (isHeld) this.#log(`(it is held after: ${process.printed().trim().split('\n').at(-1)})`);
    return { command, plan, before, process, isHeld, operator, ...more };
  }

  /** Lets a command run to its end, and has it judged. */
  async finish(run, changes = {}) {
    const output = await this.awaitEnd(run);
    await this.#judge.judgeRun({ ...run, ...changes, output });
    return output;
  }

  async awaitEnd({ command, process }) {
    await process.resume();
    const output = readOutput(await process.ended);
    this.#log(`${output.lines.slice(0, 60).join('\n')}\n[${command.name}: exit ${output.code}]`);
    const key = `${command.name} ${nameEnd(output)}`;
    this.tally[key] = (this.tally[key] ?? 0) + 1;
    return output;
  }

  async run(words, options) {
    return await this.finish(await this.begin(words, options));
  }

  /**
   * Property 6. A command that was killed has said nothing, and its help says to run it again. Returns the output of the
   * last command.
   */
  async recover({ command, before, operator }, output, way) {
    const { words, name } = command;
    const { on, back } =
      output.code === 137 ? { on: [words], back: [] } : readAdvice(output, words);
    if (on.length === 0) this.#judge.report(6, name, ['it has stopped without advice']);
    const follow = async (commands) => {
      const outputs = [];
      for (const next of commands) {
        const origin = `${next}` === `${words}` ? before : this.#judge.truth;
        outputs.push(await this.run(next, { operator, origin, isContinued: true }));
      }
      return outputs.at(-1);
    };
    if (way === 'back' && back.length > 0) {
      const last = await follow(back);
      // A way back through the backups is no better than they are, and the sequence may have damaged or pruned them.
      if (!/no suitable snapshot|archived logs do not reach/.test(last.text)) return last;
    }
    return await follow(on.length > 0 ? on : [words]);
  }

  async #plan({ name, words }, operator) {
    if (!procedures.includes(name)) return undefined;
    const process = this.#world.start([...words, '--dry-run'], { operator });
    const plan = readOutput(await process.ended);
    // Releases before this test had no plan for finalizing.
    if (/unknown option/i.test(plan.text)) return undefined;
    this.#log(
      `${operator}$ engram-ops ${words.join(' ')} --dry-run\n${plan.lines.slice(0, 60).join('\n')}`,
    );
    this.#judge.judgeWords({ name }, { ...plan, hasPlan: false });
    return plan;
  }
}

export function holdsMarks(run, truth) {
  return listMarks(truth).length > listMarks(run.before).length;
}

function nameEnd({ code, isRefusal }) {
  if (code === 0) return 'succeeds';
  if (code === 130 || code === 137) return 'is interrupted';
  return isRefusal ? 'is refused' : 'fails';
}
