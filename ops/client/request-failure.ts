// A request to a node that has failed, with what its callers need to know as fields.
import { Failure } from '../cli/failure.ts';
import type { NoAnswer } from './http.ts';

export class RequestFailure extends Failure {
  /** Null if there was no response. */
  readonly status: number | null;
  /** The message without the request, such as `answered 401` or `connection refused`. */
  readonly reason: string;
  /** Why there was no response, if that has a kind. */
  readonly silence: NoAnswer['kind'];

  /** `request` is the method and the URL. */
  constructor(
    request: string,
    status: number | null,
    reason: string,
    more?: ConstructorParameters<typeof Failure>[2] & { readonly silence?: NoAnswer['kind'] },
  ) {
    super('could-not', `\`${request}\`${status === null ? ':' : ''} ${reason}`, more);
    this.status = status;
    this.reason = reason;
    this.silence = more?.silence;
  }
}

/** Returns the status of the response that has caused an error, or null if there was none. */
export function findStatus(error: unknown): number | null {
  return error instanceof RequestFailure ? error.status : null;
}
