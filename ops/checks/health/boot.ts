// Whether the nodes would start again if their hosts booted. Only the hosts know that, so it takes a login on each.

import { visibleText } from '../../../cluster/contract/functions.ts';
import {
  askFurther,
  createSsh,
  isLoopback,
  listBootObstacles,
  maskLikelySecrets,
  readUnit,
  type Sections,
  sectionScript,
  writeUnitPrelude,
} from '../../../host/index.ts';
import { type CheckResult, verdictOf } from '../../cli/check-list.ts';
import { selectTextErrors } from '../../client/edit/config.ts';
import { recordedService } from '../../client/recorder.ts';
import { configWord, engramWord, isHostName } from '../../client/ssh.ts';
import type { Target } from '../../client/targets.ts';

const name = 'nodes start at boot';
const limitSeconds = 10;
const { unit } = recordedService;
const check = `${engramWord} config check --no-host --config ${configWord}`;
// Without a unit, the answer would not count, and it costs a start of the program.
const commands = { check: `case $PROPERTIES in *UnitFileState=*) ${check} ;; esac` };

export async function checkBoot(
  targets: readonly Target[],
  environment: NodeJS.ProcessEnv,
): Promise<CheckResult> {
  const run = createSsh(environment, 2_000 * limitSeconds);
  const script = sectionScript(commands, limitSeconds, writeUnitPrelude(unit));
  const ask = async ({ node, url }: Target): Promise<readonly [string, Sections]> => {
    const host = isHostName(node) ? node : new URL(url).hostname;
    // Behind a loopback address is a forwarded port, and not the node's host.
    const canLogIn = isHostName(host) && !isLoopback(host);
    return [node, canLogIn ? await askFurther(run, host, script) : new Map()];
  };
  return judgeBoot(new Map(await Promise.all(targets.map(ask))));
}

/** `answers` has what the host of each node has printed. Not every operator can log in, so silence is only a warning. */
export function judgeBoot(answers: ReadonlyMap<string, Sections>): CheckResult {
  const faults: string[] = [];
  const unknown: string[] = [];
  for (const [node, sections] of answers) {
    const obstacles = listObstacles(sections);
    if (obstacles === undefined) unknown.push(node);
    else faults.push(...obstacles.map((text) => visibleText(`${node}: ${text}`)));
  }
  if (faults.length > 0 || unknown.length === 0) return verdictOf(name, faults, 'all enabled');
  const detail = `not checked on ${unknown.join(', ')}, which takes ssh and a unit ${unit}.service`;
  return { name, state: 'warn', detail };
}

/** Returns undefined if systemd does not say. */
function listObstacles(sections: Sections): readonly string[] | undefined {
  const service = readUnit(sections);
  if (service?.state === 'masked') return ['its service is masked'];
  if (service === null || service.startsAtBoot === null) return undefined;
  // Errors in the files that it names do not count, because the unit's variables may name others.
  const check = sections.get('check');
  const [error] = check?.code ? selectTextErrors(check.lines) : [];
  return [
    ...(service.startsAtBoot ? listBootObstacles(service) : ['its service is disabled']),
    ...(error === undefined ? [] : [`its configuration is invalid (${maskLikelySecrets(error)})`]),
  ];
}
