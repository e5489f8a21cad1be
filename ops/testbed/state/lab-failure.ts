// Turns an error of the lab into a Failure, with a hint in the words of engram-ops.
import { LabError, type LabErrorCode } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';

const hints: Readonly<Partial<Record<LabErrorCode, string>>> = {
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
    hint: hints[error.code],
  });
}
