// Plays the sequence of one seed in a world, which is either a test cluster or the model.
//
// A world has `can`, `look()`, `lookUntil(condition)`, `write(id)`, `moment()`, `cause(trouble)`, `mend(trouble)`,
// `close()`, and `start(words, { operator, hold, spoil })`, which returns a process with `held`, `ended`, `printed()`,
// `resume()` and `signal(name)`.
import { archive, check, procedures, pruneExportsOn, restoreTo } from './commands.ts';
import { createDice } from './dice.ts';
import { drawSetting, drawStep } from './draw.ts';
import { Judge } from './judge/judge.ts';
import { readOutput } from './judge/output.ts';
import { listAilments, listChanges, listMarks } from './judge/truth.ts';
import { holdsMarks, Operator } from './operator.ts';
import { Troubles } from './troubles.ts';

/** While one of these works, nobody else may work on any node. */
const exclusive = ['upgrade', 'rollback', 'restore', 'revert', 'rotate', 'restart-all', 'remove'];

/** Returns the `violations`, the `tally` of how commands have ended, and the `story` for a reader. */
export async function playSequence(seed, openWorld, { steps, onLine = () => {} }) {
  const dice = createDice(seed);
  const setting = drawSetting(dice);
  const story = [];
  const log = (line) => {
    story.push(line);
    onLine(line);
  };
  log(`Sequence ${seed}: ${JSON.stringify(setting)}`);
  const world = await openWorld(setting, createDice(seed + 0.5e9));
  try {
    const judge = new Judge(
      world,
      await world.lookUntil((truth) => listAilments(truth).length === 0),
      log,
    );
    judge.members ??= Object.keys(judge.truth.hosts).slice(0, setting.size);
    const operator = new Operator(world, judge, log);
    await new Sequence({ dice, world, judge, operator, log }).play(setting.theme, steps);
    return { violations: judge.violations, tally: operator.tally, story };
  } finally {
    await world.close();
  }
}

/** The story up to the first violation, and how to see it again. */
export function describeViolations(seed, { violations, story }) {
  const end = story.findIndex((line) => line.startsWith('!!!'));
  const title = `Sequence ${seed}: ${violations[0]}. Replay it with SEED=${seed}.`;
  return [title, ...story.slice(0, end), ...violations].join('\n');
}

/** Each kind of step that draw.ts knows is a method. */
class Sequence {
  #writes = 0;
  /** The members at the newest backup. A restore across a change of members needs the operator's word. */
  #backedUp;
  #last;
  #isStuck = false;

  constructor(parts) {
    Object.assign(this, parts, { troubles: new Troubles(parts) });
  }

  async play(theme, steps) {
    const { dice, world, judge } = this;
    for (let count = 0; count < steps && !this.#isStuck; count++) {
      await this.#writeAroundMoment();
      const { truth, members, ledger, troubles, isDeployed } = judge;
      const step = drawStep(dice, {
        theme,
        truth,
        members,
        ledger,
        troubles,
        isDeployed,
        last: this.#last,
        can: world.can,
      });
      const { words: _words, first = [], ...manner } = step;
      this.log(`\n### ${count + 1}. ${JSON.stringify(manner)}`);
      for (const words of first) await this.operator.run(words);
      await this[step.kind](step);
      this.#last = step.words ?? this.#last;
      this.troubles.update();
      if (listMarks(judge.truth).length === 0) ledger.forgetAdmissions();
    }
    if (this.#isStuck) return;
    this.log('\n### The end');
    if (!judge.isDeployed) await this.run({ words: ['deploy', ...judge.members] });
    while (judge.troubles.length > 0) await this.mend({ trouble: judge.troubles.at(-1) });
    await judge.requireHealth(6, 'the end');
    await judge.judgeWrites('the end');
  }

  async run({ words }) {
    const run = await this.operator.begin(words);
    const output = await this.operator.finish(run);
    if (run.command.name === 'backup' && output.code === 0)
      this.#backedUp = `${this.judge.members}`;
    const hadTroubles = this.judge.troubles.length > 0;
    this.troubles.update();
    const isExcused = hadTroubles || this.judge.troubles.length > 0;
    if (run.plan?.code === 0 && output.code !== 0 && !isExcused)
      this.judge.report(2, run.command.name, ['its plan passes for work that fails']);
    await this.#recover(run, output, 'on');
  }

  async interrupt({ words, point, signal, way, between }) {
    const run = await this.operator.begin(words, { point });
    if (run.isHeld) await run.process.signal(signal);
    const output = await this.operator.finish(run);
    if (between && this.#isHalfDone(run, output)) await this.#runBetween(between, run);
    else if (between) return;
    await this.#recover(run, output, way);
  }

  async spoil({ words, spoil, way }) {
    const run = await this.operator.begin(words, { spoil });
    const output = await this.operator.finish(run);
    // No advice is owed for a host that ignores an order. The command only must not call that a success.
    if (spoil.flaw === 'does nothing' && output.hasStopped && output.code !== 0)
      this.#isStuck = true;
    else await this.#recover(run, output, way);
  }

  /** Two commands at once. The first is held at some point, and may or may not have taken its marks by then. */
  async overlap({ words, point, other, isRace }) {
    const { operator, judge } = this;
    const first = await operator.begin(words, { point });
    if (!first.isHeld) return await this.#recover(first, await operator.finish(first), 'on');
    const isWorking =
      holdsMarks(first, await judge.look()) ||
      readOutput({ text: first.process.printed() }).hasStopped;
    const at = !isWorking && isRace ? { task: 0, part: 0 } : undefined;
    const second = await operator.begin(other.words, { operator: other.operator, point: at });
    if (isWorking) return await this.#intrude(first, second);
    if (second.isHeld) return await this.#intrude(second, first);
    await this.#recover(second, await operator.finish(second), 'on');
    const later = { ...first, plan: undefined, before: judge.truth };
    await this.#recover(later, await operator.finish(later), 'on');
  }

  /** Property 5. */
  async prove({ prunes, node }) {
    const { operator, judge } = this;
    if ((await operator.run(check)).code !== 0) return;
    if (prunes) await operator.run(pruneExportsOn(node));
    const time = await this.#writeAroundMoment();
    await operator.run(archive);
    const run = await operator.begin(restoreTo(time));
    const output = await operator.finish(run);
    const isExcused = judge.excused.length > 0 || this.#backedUp !== `${judge.members}`;
    if (output.code !== 0 && !isExcused)
      judge.report(5, 'restore', ['the check has passed, and the restore does not work']);
    await this.#recover(run, output, 'on');
  }

  async trouble(trouble) {
    await this.troubles.cause(trouble);
  }

  async mend({ trouble }) {
    if (!(await this.troubles.mend(trouble))) this.#isStuck = true;
  }

  /** `holder` is held while it works, and `intruder` runs to its end meanwhile. */
  async #intrude(holder, intruder) {
    const { operator, judge } = this;
    const marks = listMarks(await judge.look());
    const output = await operator.awaitEnd(intruder);
    judge.judgeWords(intruder.command, output);
    const hasWorked = output.hasStopped || (output.code === 0 && !output.saysNothingToDo);
    const isExcluded =
      exclusive.includes(holder.command.name) ||
      `${holder.command.words}` === `${intruder.command.words}`;
    const taken = marks.filter((mark) => !listMarks(holder.before).includes(mark));
    // A command that has a task left to begin is at work, whether it has marked the nodes or not.
    const { begun, listed } = readOutput({ text: holder.process.printed() });
    const isLocked =
      taken.length >= judge.members.length || (begun.length > 0 && begun.length < listed.length);
    if (hasWorked && isExcluded && isLocked)
      judge.report(2, intruder.command.name, [
        `it has worked beside a running ${holder.command.name}`,
      ]);
    const left = listMarks(await judge.look());
    if (output.isRefusal && isLocked)
      judge.report(
        3,
        intruder.command.name,
        marks.filter((mark) => !left.includes(mark)).map((mark) => `no more: ${mark}`),
      );
    if (hasWorked && intruder.plan) judge.ledger.admit(intruder.command, Number.POSITIVE_INFINITY);
    if (!['restore', 'revert'].includes(holder.command.name)) await this.#write();
    const changes = hasWorked
      ? { plan: undefined, before: undefined, origin: holder.before, isContinued: true }
      : {};
    await this.#recover(holder, await operator.finish(holder, changes), 'on');
    if (output.hasStopped && output.code !== 0) await this.#recover(intruder, output, 'on');
  }

  /** Somebody types another command before the interrupted one is taken up again. */
  async #runBetween({ words, operator }, interrupted) {
    const origin =
      `${words}` === `${interrupted.command.words}` ? interrupted.before : this.judge.truth;
    const run = await this.operator.begin(words, { operator, origin, isContinued: true });
    const output = await this.operator.finish(run);
    if (output.code !== 0 && output.hasStopped) await this.operator.recover(run, output, 'on');
  }

  /** Property 6. */
  async #recover(run, output, way) {
    const { judge } = this;
    const { name } = run.command;
    if (!this.#isHalfDone(run, output)) return;
    const last = await this.operator.recover(run, output, way);
    this.troubles.update();
    if (last.code !== 0 && (await this.troubles.removeObstacles(last)))
      await this.operator.recover(run, output, way);
    this.troubles.update();
    if (judge.excused.length < 2) this.#isStuck ||= !(await judge.requireHealth(6, name));
  }

  #isHalfDone(run, output) {
    const { truth } = this.judge;
    if (output.code === 0 || output.isRefusal || !procedures.includes(run.command.name))
      return false;
    return output.hasStopped || listChanges(run.before, truth).length > 0 || holdsMarks(run, truth);
  }

  async #write() {
    const id = `w${++this.#writes}`;
    if (await this.world.write(id)) this.judge.ledger.acknowledge(id);
  }

  async #writeAroundMoment() {
    if (!this.judge.truth.writes) return undefined;
    await this.#write();
    if (Object.keys(this.judge.truth.exports).length === 0) return undefined;
    const time = await this.world.moment();
    this.judge.ledger.noteMoment(time);
    await this.#write();
    this.log(`(the moment ${time} lies before the write w${this.#writes})`);
    return time;
  }
}
