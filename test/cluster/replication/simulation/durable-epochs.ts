/** Epochs of the entries that are really on a disk, by sequence. It follows the disk, not the group. */
import type { Entry, Position } from '../../../../cluster/model/entry.ts';
import { type GroupRecord, groupRecordTypes } from '../../../../cluster/replication/record.ts';

export class DurableEpochs extends Map<number, number> {
  #countedRecords = 0;

  /** Takes the records that are new. An entry replaces what stood at its sequence and after. */
  follow(records: readonly GroupRecord[], history: readonly Entry[]): void {
    for (const { type, payload } of records.slice(this.#countedRecords)) {
      if (type === groupRecordTypes.promise) continue;
      const written = JSON.parse(Buffer.from(payload).toString()) as Position & {
        readonly position?: Position;
      };
      if (written.position === undefined) {
        for (let above = written.sequence; this.delete(above); above += 1);
        this.set(written.sequence, written.epoch);
        continue;
      }
      // A whole state stands for all entries up to its sequence, which are committed.
      this.clear();
      for (const { sequence, epoch } of history.slice(0, written.position.sequence))
        this.set(sequence, epoch);
    }
    this.#countedRecords = records.length;
  }
}
