// Turns what the steps of a fixture's section *Audit* have printed into objects of a record. Pure.

/** The name under which a record lists the outputs, since they belong to no single host. */
export const outputHost = 'the system';

/** Matches what a client draws around the rows of a table, such as `----+----` and `(3 rows)`. */
const tableFrame = /^(?:[-+|=─┼ ]*|\(\d+ rows?\))$/;

export function toOutputObject(step: string): string {
  return `output:${step}`;
}

/** The padding and the frame of a table are left out, because one new row would otherwise change all lines. */
export function readOutput(stdout: string): string[] {
  return stdout
    .split('\n')
    .map((line) => line.trim().replaceAll(/\s+/g, ' '))
    .filter((line) => !tableFrame.test(line))
    .map((line) => `| ${line}`);
}
