// The checks of a finished drill: that its link opens the page that mended the fault, and those of the config.

import { relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as z from 'zod';
import { UserError } from '../../errors.ts';
import type { DrillCheck, FinishedDrill } from '../../model/drill.ts';
import { AlertLinks } from '../../project/alerts/alert-links.ts';
import type { LoadedConfig } from '../../project/config/config.ts';
import { publishedPages } from '../../project/pages/published-pages.ts';
import { readLayout } from '../../project/site/layout.ts';
import type { DrillResult } from '../../results/files/drill-results.ts';
import { importUrl } from '../../system/import-url.ts';

const findingsSchema = z.object({
  problems: z.array(z.string()),
  servedMs: z.number().nullish(),
  isBackfilled: z.boolean().optional(),
});

/** Loads them before the first drill, which takes minutes. Returns a function that applies them. */
export async function loadChecks(settings: LoadedConfig, cwd: string) {
  const checks = new Map([['link', linkCheck(settings, cwd)]]);
  for (const path of settings.config.drill?.checks ?? []) {
    const { check } = await importUrl(pathToFileURL(resolve(settings.folder, path))).catch(
      (error: Error) => {
        throw new UserError(
          `\`${path}\` in \`drill.checks\` could not be loaded: ${error.message}`,
        );
      },
    );
    if (typeof check !== 'function')
      throw new UserError(`\`${path}\` does not export a function \`check\``);
    checks.set(path, check as DrillCheck);
  }
  return async (judged: DrillResult, drill: FinishedDrill): Promise<DrillResult> => {
    let result = judged;
    for (const [name, check] of checks) {
      const found = await apply(name, check, drill);
      result = { ...result, ...found, problems: [...result.problems, ...found.problems] };
    }
    return result;
  };
}

async function apply(name: string, check: DrillCheck, drill: FinishedDrill) {
  try {
    const { data } = findingsSchema.safeParse(await check(drill));
    return data ?? { problems: [`\`${name}\` did not return \`{ problems: […] }\``] };
  } catch (error) {
    return { problems: [`\`${name}\` threw ${error}`] };
  }
}

function linkCheck({ config, folder }: LoadedConfig, cwd: string): DrillCheck {
  const { alerts } = config;
  if (alerts === undefined || !('rules' in alerts))
    throw new UserError(
      'A drill follows the link of its alert, so the config must say where the pages are published',
      'set `alerts: { rules, folder, url, generator }`; see `runbook explain existing-runbooks`',
    );
  const links = new AlertLinks(
    alerts.url,
    publishedPages(alerts, folder, readLayout(config, folder)),
    [],
  );
  return ({ first, report }) => {
    const why = links.whyNotTo(
      first.link,
      relative(resolve(folder, alerts.folder), resolve(cwd, report.file)),
      Object.keys(report.scenario?.labels ?? {}),
    );
    return { problems: why === undefined ? [] : [`its link ${why}`] };
  };
}
