// A line of a log, and the reader of those that the journal prints. Times are Unix seconds.

export type LogLine = {
  readonly at: number;
  /** The name under which the journal has it, such as `systemd`. It is empty for a line of a file. */
  readonly source: string;
  readonly text: string;
  /** The blanks before the text, as in the frames of a stack. */
  readonly indent?: string;
  /** The log file. A line without one is from the journal. */
  readonly file?: string;
  readonly pid?: number;
};

// 1700000000.123456 db[71]: cannot open the log
const journalLine = /^([\d.]+) ([^:[]+)(?:\[(\d+)\])?\S*: ( *)(.*)/s;

/** Reads a line of `journalctl -o short-unix --no-hostname`. */
export function readJournalLine(line: string): readonly LogLine[] {
  const [, at, source = '', pid, indent = '', text = ''] = journalLine.exec(line) ?? [];
  return at === undefined ? [] : [{ at: Number(at), source, text, indent, pid: Number(pid ?? 0) }];
}
