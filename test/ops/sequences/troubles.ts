// What a sequence does to the hosts and the backups, and how that is mended. The judge keeps the troubles that last.
import { listChanges } from './judge/truth.ts';

export class Troubles {
  #world;
  #judge;
  #operator;
  #damagedLogs = [];

  constructor({ world, judge, operator }) {
    this.#world = world;
    this.#judge = judge;
    this.#operator = operator;
  }

  async cause(trouble) {
    const judge = this.#judge;
    const { what, node } = trouble;
    if (what === 'log') this.#damagedLogs.push({ trouble, log: judge.truth.hosts[node].log });
    await this.#world.cause(trouble);
    const isDown = ['off', 'stopped', 'log'].includes(what);
    if (isDown || what === 'release') judge.troubles.push(trouble);
    const isNoticed = (truth) => truth.members?.[node] !== 'alive' && truth.writes;
    if (isDown && judge.excused.length < 2) await this.#world.lookUntil(isNoticed);
    await judge.look();
  }

  /** A host boots, a service starts, or a release is unpacked again. Returns false if the cluster does not get well. */
  async mend(trouble) {
    const judge = this.#judge;
    const { what, node } = trouble;
    const isMember = judge.members.includes(node);
    if (what === 'log' && isMember) {
      for (const other of judge.troubles.filter((one) => one !== trouble)) await this.mend(other);
      await this.#operator.run(['node', 'rebuild', node]);
    }
    judge.troubles = judge.troubles.filter((one) => one !== trouble);
    const before = judge.truth;
    if (what !== 'log' && (isMember || what !== 'stopped')) await this.#world.mend(trouble);
    // A node that a restore has left out must be rebuilt, as the page says.
    const { history } = (await judge.look()).hosts[node];
    const hasGoneOn = (one) => before.hosts[one].process && before.hosts[one].history !== history;
    if (isMember && what === 'off' && judge.members.some(hasGoneOn))
      await this.#operator.run(['node', 'rebuild', node]);
    const subject = `after '${what}'`;
    const isWell = judge.excused.length > 0 || (await judge.requireHealth(6, subject));
    const joined = listChanges(before, judge.truth).filter((one) => one.what === 'membership');
    const faults = joined.map((one) => `${one.node} is a member again by itself`);
    judge.report(2, subject, faults);
    await judge.judgeWrites(subject);
    return isWell;
  }

  /** Work that needs a node cannot end while the sequence keeps it down. Returns whether there was such a node. */
  async removeObstacles(output) {
    const judge = this.#judge;
    const {
      away = [],
      log = [],
      release = [],
    } = Object.groupBy(judge.troubles, ({ what }) =>
      what === 'off' || what === 'stopped' ? 'away' : what,
    );
    for (const trouble of away) await this.#world.mend(trouble);
    judge.troubles = [...log, ...release];
    await judge.look();
    const during = /rebuild NODE --during '([^']+)'/.exec(output.text)?.[1];
    if (during)
      for (const { node } of log)
        await this.#operator.run(['node', 'rebuild', node, '--during', during]);
    return away.length + log.length > 0;
  }

  /** A procedure may have started a stopped node, or replaced a damaged log. A revert may bring that log back. */
  update() {
    const judge = this.#judge;
    const { hosts } = judge.truth;
    const back = this.#damagedLogs.flatMap(({ trouble, log }) =>
      hosts[trouble.node].log === log ? trouble : [],
    );
    const lasts = ({ what, node }) => what === 'release' || !hosts[node].process;
    judge.troubles = [...new Set([...judge.troubles, ...back])].filter(lasts);
  }
}
