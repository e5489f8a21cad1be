// Masks a stored journal once more before it is shown or converted, because a release that masked less may have written it.
import type { Masker } from '../../../mask/masker.ts';
import { createMasker } from '../../../mask/plan-masker.ts';
import type { Io } from '../../../system/io.ts';
import type { Journal } from '../../log/journal.ts';
import { learnLateSecrets } from './late-secrets.ts';

export function createJournalMasker(journal: Journal, env: Io['env']): Masker {
  const masker = createMasker(env);
  learnLateSecrets(masker, journal);
  for (const entry of journal.entries) {
    if (entry.kind === 'value') masker.learnVariables([[entry.name, entry.value]]);
    if (entry.kind === 'output') masker.learnForms(`${entry.output ?? ''}\n${entry.stderr ?? ''}`);
    if (entry.kind !== 'result') continue;
    masker.learnVariables(Object.entries(entry.captured ?? {}));
    masker.learnForms(`${entry.output ?? ''}\n${entry.details?.stderr ?? ''}`);
  }
  return masker;
}
