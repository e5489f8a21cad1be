// `runbook guide PAGE --close RUN`: closes a run that has not ended well. It asks nothing, so it needs no terminal.
import { UserError } from '../../../errors.ts';
import type { GuideCommandOptions } from '../../../incident/live/guide-request.ts';
import { closeRun } from '../../../incident/live/memory/close-run.ts';
import { findPage } from '../../../project/alerts/alert-page.ts';
import { resolveTarget } from '../../../project/config/targets.ts';
import { onlyPage, openPages } from '../../../project/pages/open-pages.ts';
import { environmentOf } from '../../../project/runs/prepare-runs.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import type { Io } from '../../../system/io.ts';

export async function closeCommand(
  run: string,
  wanted: string | undefined,
  options: GuideCommandOptions,
  io: Io,
): Promise<number> {
  const { resume, undo, rollback, from, fixture, journal } = options;
  const others = Object.entries({ resume, undo, rollback, from, fixture, journal });
  const [other] = others.find(([, value]) => value) ?? [];
  if (other !== undefined)
    throw new UserError(
      `\`--close\` does not work with \`--${other}\`: it runs no step, and finds the run by its id`,
    );
  const { path } = await findPage(wanted, options, io);
  const opened = await openPages([path], { ...options, isLive: true }, io);
  const { runbook } = onlyPage(opened, path);
  const target = resolveTarget(options.target, opened.settings.config);
  const lines = await closeRun(run, {
    plan: { runbook, ...(target && { target }) },
    opened,
    env: environmentOf(opened, io),
    place: target?.name ?? 'local shell',
    io,
  });
  await io.stdout.write(`${lines.join('\n')}\n`);
  return exitCodes.pass;
}
