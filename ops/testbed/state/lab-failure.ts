// Turns an error of the lab into a Failure, with a hint in the words of engram-ops, and carries a Failure from the
// supervisor to a command.
import { LabError, type LabErrorCode, type Outcome, type Problem } from '../../../lab/index.ts';
import { Failure, type FailureKind } from '../../cli/failure.ts';

const hints: Readonly<Partial<Record<LabErrorCode, string>>> = {
  'host-failed': 'try `--hosts loopback`',
  'supervisor-failed': 'try `--hosts loopback`',
  'private-files': 'run this without sudo, which namespaces do not need, or use `--hosts machines`',
  'image-failed': 'fix the reported problem, or use `--hosts namespaces`',
  'machine-failed': 'try `--hosts namespaces`',
  'filter-missing':
    'or use a cluster with `--hosts loopback`, whose nodes filter traffic themselves',
  'filter-refused':
    'this kernel may lack a part of nftables: try a cluster with `--hosts loopback`',
  'monitoring-missing':
    "install Debian's packages prometheus, prometheus-alertmanager and prometheus-blackbox-exporter, or omit --monitoring",
};

/** Returns any other error unchanged. */
export function asFailure(error: unknown): unknown {
  if (!(error instanceof LabError)) return error;
  return new Failure('could-not', error.message, {
    details: error.details,
    hint: error.hint ?? hints[error.code],
  });
}

export function problemOf(thrown: unknown): Problem {
  const error = asFailure(thrown);
  if (error instanceof Failure)
    return { kind: error.kind, message: error.message, details: error.details, hint: error.hint };
  const details = String((error as Error).stack ?? error).split('\n');
  return { kind: 'could-not', message: 'The supervisor failed', details };
}

/** Throws the supervisor's problem as the Failure that it was. */
export function unwrap<Value>(outcome: Outcome<Value>): Value {
  if ('value' in outcome) return outcome.value;
  const { kind, message, details, hint } = outcome.problem;
  throw new Failure(kind as FailureKind, message, { details, hint });
}
