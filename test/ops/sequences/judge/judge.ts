// Holds what commands have printed against the truth of a world. It shares no code with the product.
//
// 1. If a command exits with 0, what it printed is true.
// 2. A run does nothing that its plan did not list, and refuses whatever its plan refuses.
// 3. A refusal has changed nothing.
// 4. No acknowledged write is lost, except those that a restore's plan has named.
// 5. If `backup check` passes, a restore works, also after pruning.
// 6. After an interruption, the command that the message advises leads to a healthy cluster without marks.
import { listFalseClaims } from './claims.ts';
import { Ledger } from './ledger.ts';
import { countLostWrites } from './output.ts';
import { compareWithItself, compareWithPlan, listUnannounced } from './plans.ts';
import { describeChange, listAilments, listChanges, listMarks, listMembers } from './truth.ts';

const screenLines = 40;
/** What systemd and the cluster may still complete after the command that has ordered it is gone. */
const lateEffects = ['process', 'membership', 'isDrained'];

export class Judge {
  violations = [];
  /** What the sequence has done to the hosts, and not yet mended. */
  troubles = [];
  #world;
  #log;
  #everMembers = new Set();
  /** The snapshot that the last upgrade has named. */
  #wayBack;

  constructor(world, truth, log) {
    this.#world = world;
    this.#log = log;
    this.ledger = new Ledger(truth);
    this.#see(truth);
  }

  get isDeployed() {
    return this.#everMembers.size > 0;
  }

  get excused() {
    return this.troubles.filter(({ what }) => what !== 'release').map(({ node }) => node);
  }

  report(property, subject, faults) {
    for (const fault of faults) {
      const violation = `Property ${property}, ${subject}: ${fault}`;
      this.violations.push(violation);
      this.#log(`!!! ${violation}`);
    }
  }

  async look() {
    return this.#see(await this.#world.look());
  }

  /** The nodes' views take a moment to agree, so a fault counts only if it lasts. */
  async require(property, subject, listFaults) {
    const truth = await this.#world.lookUntil((one) => listFaults(one).length === 0);
    const faults = listFaults(truth);
    this.report(property, subject, faults);
    this.#see(truth);
    return faults.length === 0;
  }

  /**
   * Judges a command that has ended. `plan` is the output of its `--dry-run`, if nothing has happened since.
   * `before` is the truth at its start, if nobody else has worked since.
   */
  async judgeRun({ command, plan, output, before, origin = before, isContinued = false }) {
    const { name } = command;
    this.judgeWords(command, output);
    if (plan && output.code !== 130 && output.code !== 137)
      this.report(2, name, compareWithPlan(plan, output));
    const shown = output.hasPlan ? output : plan;
    if (shown && !output.isRefusal) this.ledger.admit(command, countLostWrites(shown));
    if (name === 'upgrade') this.#wayBack = /snap_[\d_]+/.exec(output.text)?.[0] ?? this.#wayBack;
    if (output.code === 0) {
      const facts = { command, output, origin, isContinued, ledger: this.ledger };
      const known = {
        everMembers: this.#everMembers,
        wayBack: this.#wayBack,
        excused: this.excused,
      };
      await this.require(1, name, (after) => listFalseClaims({ ...facts, ...known, after }));
    } else await this.look();
    if (before) this.#judgeChanges({ name, plan: shown, output, before, isContinued });
    await this.judgeWrites(name);
  }

  judgeWords({ name }, output) {
    this.report(2, name, compareWithItself(output));
    if (output.code === 70) this.report(6, name, ['it has ended with a bug']);
    if (
      output.code !== 0 &&
      output.lines.length - output.listed.length - output.begun.length > screenLines
    )
      this.report(6, name, [`its error has ${output.lines.length} lines`]);
  }

  async judgeWrites(subject) {
    this.report(4, subject, this.ledger.follow(this.truth));
    if (this.ledger.compare(this.truth).length > 0)
      await this.require(4, subject, (truth) => this.ledger.compare(truth));
  }

  /** Returns whether the cluster is well, but for the troubles that last. */
  requireHealth(property, subject) {
    return this.require(property, subject, (truth) => {
      const members = listMembers(truth);
      const marks = listMarks(truth).filter((line) => members.includes(line.split(' ')[0]));
      return [...listAilments(truth, this.excused), ...marks];
    });
  }

  #judgeChanges({ name, plan, output, before, isContinued }) {
    const isLate = ({ what }) => isContinued && lateEffects.includes(what);
    const changes = listChanges(before, this.truth).filter((change) => !isLate(change));
    const [marked, marks] = [listMarks(before), listMarks(this.truth)];
    const left = marks.filter((mark) => !marked.includes(mark));
    if (output.isRefusal || /before anything had changed/.test(output.text)) {
      const taken = marked
        .filter((mark) => !marks.includes(mark))
        .map((mark) => `no more: ${mark}`);
      this.report(3, name, [...changes.map(describeChange), ...left, ...taken]);
    } else if (plan?.hasPlan) this.report(2, name, listUnannounced(plan.listed, changes));
    if (output.code === 0) this.report(1, name, left);
  }

  #see(truth) {
    this.truth = truth;
    // Without a majority, the node that answers may be one that was removed long ago.
    if (truth.writes) this.members = listMembers(truth);
    for (const node of listMembers(truth)) this.#everMembers.add(node);
    return truth;
  }
}
