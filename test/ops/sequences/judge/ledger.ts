// Property 4: which acknowledged writes the cluster must hold. A restore begins a new history, and a revert returns to one.
import { listMembers } from './truth.ts';

export class Ledger {
  #histories = new Map();
  #moments = new Map();
  #acknowledged = new Set();
  /** Writes whose loss a plan has named once. A later restore may bring them back for a while. */
  #dropped = new Set();
  /** For each restore and revert that has begun, how many lost writes its plans have admitted. */
  #admitted = new Map();
  #restores = 0;
  #current;

  constructor(truth) {
    this.#current = { id: findHistory(truth)?.history, number: 0, writes: [] };
    this.#histories.set(this.#current.id, this.#current);
  }

  get times() {
    return [...this.#moments.keys()];
  }

  get restoredTo() {
    return this.#current.restoredTo;
  }

  acknowledge(id) {
    this.#acknowledged.add(id);
    this.#current.writes.push(id);
  }

  noteMoment(time) {
    this.#moments.set(time, { history: this.#current, writes: [...this.#current.writes] });
  }

  admit({ name, options }, count) {
    const key = `${name} ${options.to}`;
    this.#admitted.set(key, Math.max(count, this.#admitted.get(key) ?? 0));
  }

  forgetAdmissions() {
    this.#admitted.clear();
  }

  /** Follows the cluster into another history. Returns what is wrong with that. */
  follow(truth) {
    const seen = findHistory(truth);
    if (seen === undefined || seen.history === this.#current.id) return [];
    // A cluster that has just been deployed begins its first history.
    if (this.#current.id === undefined) {
      this.#current.id = seen.history;
      this.#histories.set(seen.history, this.#current);
      return [];
    }
    const left = this.#current;
    const isRevert =
      this.#histories.has(seen.history) && this.#admitted.has(`revert ${left.restoredTo}`);
    if (isRevert) this.#returnTo(this.#histories.get(seen.history));
    else this.#begin(seen);
    if (!isRevert && !this.#admitted.has(`restore ${seen.restoredTo}`))
      return [`the cluster is in the history ${seen.history}, which no plan has announced`];
    // An interrupted restore or revert may have taken effect unseen, so the plans since the last rest count together.
    const admitted = [...this.#admitted.values()].reduce((sum, count) => sum + count);
    const lost = left.writes.filter(
      (id) => !this.#current.writes.includes(id) && !this.#dropped.has(id),
    );
    for (const id of lost) this.#dropped.add(id);
    return lost.length > admitted
      ? [`the plan names ${admitted} lost writes, of ${lost.length}`]
      : [];
  }

  /** Writes that are missing, and writes that a restore should have dropped. */
  compare(truth) {
    return this.#compare(truth, this.#current.writes);
  }

  compareWithMoment(truth, time) {
    const writes = this.#listWritesAt(time);
    if (writes === undefined) return [`there is nothing to restore at ${time}`];
    return truth.writes ? this.#compare(truth, writes) : ['the writes cannot be read'];
  }

  #begin({ history, restoredTo }) {
    const writes = this.#listWritesAt(restoredTo) ?? [];
    this.#current = { id: history, number: ++this.#restores, restoredTo, writes };
    this.#histories.set(history, this.#current);
  }

  /** The moments of the histories that are taken back now mean the one to which the cluster has returned. */
  #returnTo(earlier) {
    this.#current = earlier;
    for (const [time, { history }] of this.#moments)
      if (history.number > earlier.number) this.noteMoment(time);
  }

  #listWritesAt(time) {
    const moment = this.#moments.get(time);
    return moment && [...moment.writes];
  }

  #compare(truth, wanted) {
    if (!truth.writes) return [];
    const missing = wanted.filter((id) => !truth.writes.includes(id));
    const extra = truth.writes.filter((id) => this.#acknowledged.has(id) && !wanted.includes(id));
    return [
      ...(missing.length > 0 ? [`${missing.join(', ')} is lost`] : []),
      ...(extra.length > 0 ? [`${extra.join(', ')} is still there`] : []),
    ];
  }
}

/** A host in the history that the cluster serves. */
function findHistory(truth) {
  if (!truth.writes) return undefined;
  const serving = listMembers(truth).filter((node) => truth.members[node] === 'alive');
  const hosts = serving.map((node) => truth.hosts[node]).filter(({ process }) => process);
  return hosts.every(({ history }) => history === hosts[0].history) ? hosts[0] : undefined;
}
