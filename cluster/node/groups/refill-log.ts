/** Says in the log when the cluster counts on copies that this node has lost, and when it has them again. */
import type { Logger } from '../../io/logger.ts';
import type { Groups } from './groups.ts';

/** The result is called about once a second. */
export function logRefills(groups: Pick<Groups, 'unfilled'>, logger: Logger): () => void {
  let isFilling = false;
  return () => {
    const copies = groups.unfilled().length;
    if (copies > 0 && !isFilling)
      logger.warn('copies-without-data', { operation: 'refill', copies });
    if (copies === 0 && isFilling) logger.info('copies-filled', { operation: 'refill' });
    isFilling = copies > 0;
  };
}
