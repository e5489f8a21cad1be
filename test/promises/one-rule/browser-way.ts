// Makes the moves of a sitting as a reader does: it copies what the page offers into bash, and pastes the output.
import { join } from 'node:path';
import { execa } from 'execa';
import { findCleanup } from '../../../runner/incident/log/index.ts';
import { createReader } from '../../runner/incident/reader.ts';
import type { Move, Sitting } from './model.ts';
import { letFail } from './terminal-ways.ts';

export function openBrowser(folder: string, page: string) {
  let reader = createReader([page]);

  const run = async (id: string, insists = false) => {
    const isComplete = () => reader.offer(id).command.missing.length === 0;
    if (insists && isComplete() && reader.holds(id).length > 0) reader.override(id);
    if (reader.holds(id).length > 0) return;
    const { text } = reader.offer(id).command;
    const env = { PATH: `${join(folder, 'bin')}:${process.env['PATH']}` };
    const { stdout } = await execa('bash', ['-c', text], { env, reject: false });
    if (!isComplete()) return;
    reader.add({ kind: 'copy', file: 'p.md', step: id });
    const [pasted] = await reader.paste(id, `${stdout}\n`);
    if (pasted.outcome === 'unjudged') await reader.confirm(id);
  };
  const make = async (move: Move) => {
    const { action, step, port, tenant } = move;
    if (move.undoesFirst) await run(`undo-${step.id}`);
    letFail(folder, [move]);
    if (action === 'run') await run(step.id, move.insists);
    else if (action !== 'skip')
      reader.click(step.id, tenant === 'all' ? 1 : 0, tenant === 'all' ? {} : { TENANT: tenant });
    else if (step.kind === 'find' && port !== '') reader.type('PORT', port);
  };

  return async ({ mode, undone, moves, end }: Sitting): Promise<string> => {
    if (mode === 'start') reader = createReader([page]);
    for (const { id } of undone) await run(`undo-${id}`);
    for (const move of moves) await make(move);
    if (end === 'finished' && mode !== 'undo' && page.includes('name=tidy')) await run('tidy');
    const { entries } = reader.replay().incident;
    return `${entries.map((entry) => JSON.stringify(entry)).join('\n')}\n${findCleanup(reader.replay())?.step.id}`;
  };
}
