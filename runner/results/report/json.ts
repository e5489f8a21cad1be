// Reporter for the whole run as one JSON document, written at its end.
import type { RunEvent } from '../../model/event.ts';

export async function* json(events: AsyncIterable<RunEvent>): AsyncIterable<string> {
  for await (const event of events) {
    if (event.kind === 'run-finished') yield `${JSON.stringify(event.report, null, 2)}\n`;
  }
}
