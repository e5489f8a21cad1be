// The diagnosis of an alert and the read-only check take only some options of `run`.
import { UserError } from '../../../errors.ts';

/** Throws if an option is not among those that are `understood`. `reason` ends the sentence that begins with its name. */
export function refuseOtherOptions(
  options: object,
  understood: readonly string[],
  reason: string,
): void {
  const other = Object.keys(options).find((name) => !understood.includes(name));
  if (other === undefined) return;
  const flag = other.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  throw new UserError(`\`--${flag}\` ${reason}`);
}
