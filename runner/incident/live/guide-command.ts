// Writes the call of `runbook guide` that goes on with a run, takes it back or closes it.
import type { Step } from '../../model/runbook.ts';
import { resolveTarget } from '../../project/config/targets.ts';
import { listRefusedClasses } from '../../run/consent.ts';
import { quoteWord } from '../log/command.ts';
import { formatKey, type HandOverKey } from './hand-over/key.ts';
import type { LiveRequest } from './live-request.ts';

export interface GuideCall {
  readonly file: string;
  /** For example `--resume --rollback`. */
  readonly mode: string;
  /** The command allows what the policy would refuse of these. */
  readonly steps?: readonly Step[];
  /** It is named, because a later run would be the newest one. */
  readonly journal?: string;
  /** It names the page, the target and the journal. */
  readonly key?: HandOverKey;
}

/** Returns an indented line, which must not be wrapped. */
export function writeGuideCommand(
  { plan, opened, options }: LiveRequest,
  { file, mode, steps = [], journal, key }: GuideCall,
): string {
  const target = plan.target && resolveTarget(plan.target.name, opened.settings.config);
  const isLocalByChoice = !target && opened.settings.config.defaultTarget !== undefined;
  const refused = target ? listRefusedClasses(steps, target) : [];
  const words = [
    `runbook guide ${quoteWord(key ? formatKey(key) : file)}`,
    ...(target && !key ? [`--target ${quoteWord(target.name)}`] : []),
    ...(isLocalByChoice ? ['--target local'] : []),
    mode,
    ...refused.map((name) => `--allow ${name}`),
    ...(options.config === undefined ? [] : [`--config ${quoteWord(options.config)}`]),
    ...(journal === undefined ? [] : [`--journal ${quoteWord(journal)}`]),
  ];
  return `    ${words.filter(Boolean).join(' ')}`;
}
