/** Decides whether a request is allowed: authenticates the client, and checks its rights and its request rate. */
import type { IncomingMessage } from 'node:http';
import { accessOf, type Endpoint } from '../contract/endpoint.ts';
import { ApiError } from '../errors.ts';
import type { Clock } from '../io/clock.ts';
import { parseKeyText } from '../security/key-text.ts';
import type { InvalidReason, Keyring, Verdict } from '../security/keyring.ts';
import {
  mayDo,
  mayUse,
  type Principal,
  type Rate,
  unauthenticated,
  unrestricted,
} from '../security/principal.ts';
import { RateLimiter } from '../security/rate-limiter.ts';
import { demandsOf } from './demands.ts';
import { requireOwnSite } from './own-site.ts';
import type { Call } from './route.ts';

export type GuardDeps = {
  /** Null: no authentication. */
  readonly keyring: Keyring | null;
  /** Null: no limit. */
  readonly rate: Rate | null;
  /** Host names of the node, checked for clients without keys. */
  readonly names: readonly string[];
  readonly clock: Clock;
  /** Told whose limit a refused request has exceeded. */
  readonly onLimited?: (limit: 'node' | 'key') => void;
};

/**
 * Limits attempts with wrong keys per address: enough for a mistake, too few to guess a key or to overload the node.
 */
const failureRate: Rate = { perSecond: 2, burst: 20 };

export class Guard {
  readonly #deps: GuardDeps;
  readonly #limiter = new RateLimiter();
  readonly #failures = new RateLimiter();

  readonly #names: ReadonlySet<string>;

  constructor(deps: GuardDeps) {
    this.#deps = deps;
    this.#names = new Set(deps.names.map((name) => name.toLowerCase()));
  }

  /** Authenticates the client; throws 401 or 429. Runs before the body is read, so that a refusal costs no memory. */
  async identify(request: IncomingMessage, endpoint: Endpoint): Promise<Principal> {
    if (accessOf(endpoint) === 'open') return unauthenticated;
    const address = request.socket.remoteAddress ?? '';
    const { keyring } = this.#deps;
    if (keyring === null) requireOwnSite(request, this.#names);
    const principal =
      keyring === null ? unrestricted : await this.#authenticate(keyring, request, address);
    this.#limit(principal, address);
    return principal;
  }

  /** Throws 403 if the principal may not call the operation. */
  admit(principal: Principal, endpoint: Endpoint): void {
    const access = accessOf(endpoint);
    if (mayDo(principal, access)) return;
    throw forbidden(principal, `with the scope \`${access}\``);
  }

  /** Throws 403 if the parsed call needs a right that the principal does not have. */
  admitCall(principal: Principal, endpoint: Endpoint, call: Call<Endpoint>): void {
    if (principal.scopes.has('admin')) return;
    for (const { access, space } of demandsOf(endpoint, call)) {
      if (!mayDo(principal, access)) throw forbidden(principal, `with the scope \`${access}\``);
      if (!mayUse(principal, space)) {
        throw forbidden(principal, space === null ? 'for all spaces' : `for space \`${space}\``);
      }
    }
  }

  async #authenticate(
    keyring: Keyring,
    request: IncomingMessage,
    address: string,
  ): Promise<Principal> {
    const { clock } = this.#deps;
    const text = bearerOf(request);
    if (text === null) throw unauthorized('no `Authorization: Bearer engram_key_…`');
    const recalled = keyring.recall(text, clock.wallMs());
    if (recalled?.kind === 'valid') return recalled.principal;
    // Counted per key id, so that a correct key is not refused because of wrong ones.
    const attempt = `${address} ${recalled === null ? parseKeyText(text)?.id : ''}`;
    const waitSeconds = this.#failures.wait(attempt, failureRate, clock.monotonicMs());
    if (waitSeconds > 0) throw tooMany('too many wrong keys from this address', waitSeconds);
    const verdict = recalled ?? (await keyring.verify(text, () => clock.wallMs()));
    if (verdict.kind === 'invalid') {
      this.#failures.take(attempt, failureRate, clock.monotonicMs());
    }
    return principalOf(verdict);
  }

  #limit(principal: Principal, address: string): void {
    const rate = principal.rate ?? this.#deps.rate;
    if (rate === null) return;
    const who = principal.keyId === null ? `address ${address}` : `key ${principal.keyId}`;
    const waitSeconds = this.#limiter.take(who, rate, this.#deps.clock.monotonicMs());
    if (waitSeconds > 0) {
      this.#deps.onLimited?.(principal.rate === null ? 'node' : 'key');
      throw tooMany(`more than ${rate.perSecond} requests per second by ${who}`, waitSeconds);
    }
  }
}

function forbidden({ name }: Principal, wanted: string): ApiError {
  return new ApiError('FORBIDDEN', `Unexpected key \`${name}\`, expected one ${wanted}.`, {
    outcome: 'not_applied',
  });
}

function bearerOf({ headers }: IncomingMessage): string | null {
  const [, text] = /^bearer +(\S+)$/i.exec(headers.authorization ?? '') ?? [];
  return text ?? null;
}

const reasons: Readonly<Record<InvalidReason, string>> = {
  malformed: 'text that is not a key',
  unknown: 'an unknown key',
  expired: 'an expired key',
};

function principalOf(verdict: Verdict): Principal {
  switch (verdict.kind) {
    case 'valid':
      return verdict.principal;
    case 'invalid':
      throw unauthorized(reasons[verdict.reason]);
    case 'busy':
      throw tooMany('too many keys to check at once', 1);
    case 'closed':
      throw new ApiError(
        'MEMORY_CLUSTER_UNAVAILABLE',
        'This node cannot read its API keys, so it refuses every request.',
        {
          retryAfterSeconds: 5,
          outcome: 'not_applied',
          hint: 'Search the log of the node for `api-keys-unreadable`.',
        },
      );
  }
}

function unauthorized(found: string): ApiError {
  return new ApiError('UNAUTHORIZED', `Unexpected ${found}, expected a valid API key.`, {
    outcome: 'not_applied',
  });
}

function tooMany(found: string, retryAfterSeconds: number): ApiError {
  return new ApiError('RATE_LIMITED', `Refused: ${found}.`, {
    retryAfterSeconds,
    outcome: 'not_applied',
  });
}
