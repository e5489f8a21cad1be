// Turns the expected errors of `host/` into those of engram-ops.
import { ChangesError } from '../../host/index.ts';
import { Failure, Refusal } from '../cli/failure.ts';

export function throwAsFailure(error: unknown): never {
  if (!(error instanceof ChangesError)) throw error;
  const { kind, message, hint, details } = error;
  if (kind === 'refused' || kind === 'put back')
    throw new Refusal(`${kind}: ${message}`, { hint, details });
  throw new Failure(kind === 'usage' ? kind : 'could-not', message, { hint, details });
}
