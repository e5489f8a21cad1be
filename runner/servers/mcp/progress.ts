// Tells the client that a step is still running, so that it shows that and does not give up on the call.
import type { ServerContext } from '@modelcontextprotocol/server';
import { formatTime } from '../../results/report/format-time.ts';

const everyMs = 1000;

/** `work` may add a note, such as the result of the last attempt. Silent unless the client has asked for progress. */
export async function withProgress<T>(
  { mcpReq }: ServerContext,
  step: string,
  work: (note: (text: string) => void) => Promise<T>,
): Promise<T> {
  const progressToken = mcpReq._meta?.progressToken;
  if (progressToken === undefined) return await work(() => undefined);
  let progress = 0;
  let note = '';
  using _timer = setInterval(() => {
    progress += 1;
    const message = `\`${step}\` is running, ${formatTime(progress * everyMs)}${note}`;
    const params = { progressToken, progress, message };
    // A client that has left ends the server in another way.
    mcpReq.notify({ method: 'notifications/progress', params }).catch(() => undefined);
  }, everyMs);
  return await work((text) => {
    note = `, ${text}`;
  });
}
