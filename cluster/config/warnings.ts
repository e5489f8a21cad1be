import type { NodeConfig } from '../config.ts';
import type { Logger } from '../io/logger.ts';
import { findExposedAddress } from './exposure.ts';

/** Says in the log what an operator may not have meant. */
export function warnOfConfig(config: NodeConfig, logger: Logger): void {
  const { security, limits, withoutEffect } = config;
  const address = findExposedAddress(config);
  if (security.keyFile === null && address !== undefined) {
    logger.warn('open-without-keys', { address, hint: 'set `security.auth_mode` to `api_key`' });
  }
  if (limits.ackMode === 'async') {
    logger.warn('acknowledged-writes-may-be-lost', { ack_mode: limits.ackMode });
  }
  for (const { key, why } of withoutEffect) {
    logger.warn('key-without-effect', { key, reason: why });
  }
}
