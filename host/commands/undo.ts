// `undo`: puts a host back as it was before a revert.
import { quoteWords } from '../model/change.ts';
import { callHost, type Fleet } from '../shell/call.ts';
import type { Report } from './report.ts';
import { formatRestart, requireId } from './revert.ts';

export async function undoRevert(fleet: Fleet, id: string, host: string): Promise<Report> {
  requireId(id);
  const [, object, restart] = (await callHost(fleet, host, quoteWords('undo_change', id))).split(
    '\t',
  );
  const needsRestart = restart === formatRestart(true);
  return {
    json: { id, host, changed: object !== undefined, restart_needed: needsRestart },
    lines: [
      object
        ? `undone ${id}: ${object} on ${host} is as it was before the revert`
        : `undone already, or never taken back: ${id} on ${host}`,
      formatRestart(needsRestart),
    ],
  };
}
