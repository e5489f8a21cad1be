// A run may learn that a value is a secret after it has written that value down. A journal only grows, so its end says
// where such values stand, and whatever is made of the journal leaves them out.
import type { Masker } from '../../../mask/masker.ts';
import type { Entry, EntryOf } from '../../log/entries.ts';
import type { Journal } from '../../log/journal.ts';
import type { StoredJournal } from './file.ts';

export function findLateSecrets({ entries }: Journal, masker: Masker): EntryOf<'close'>['secrets'] {
  const found = entries.map(readText).flatMap((text, entry) => {
    if (masker.maskKnown(text) === text) return [];
    return masker.find(text).map(({ from, to }) => ({ entry, from, to }));
  });
  return found.length > 0 ? found : undefined;
}

export function learnLateSecrets(masker: Masker, { entries }: Journal): void {
  const places = entries.flatMap((entry) => (entry.kind === 'close' ? (entry.secrets ?? []) : []));
  for (const { entry, from, to } of places)
    masker.add('', readText(entries[entry]).slice(from, to), { isGuess: true });
}

function readText(entry: Entry | undefined): string {
  switch (entry?.kind) {
    case 'command':
      return entry.command;
    case 'note':
      return entry.text;
    case 'output':
      return [entry.output, entry.stderr].join('\n');
    case 'result':
      return [entry.output, entry.details?.stderr].join('\n');
    default:
      return '';
  }
}

/** Returns the journal without these secrets in its texts. Values for steps and undos stay as they are. */
export function maskAgain({ path, start, entries }: StoredJournal, masker: Masker): StoredJournal {
  const mask = (text: string | undefined) => text && masker.maskKnown(text);
  const maskEntry = (entry: Entry): Entry => {
    switch (entry.kind) {
      case 'command':
        return { ...entry, command: masker.maskKnown(entry.command) };
      case 'close':
        return { ...entry, secrets: undefined };
      case 'note':
        return { ...entry, text: masker.maskKnown(entry.text).slice(0, 4096) };
      case 'output':
        return { ...entry, output: mask(entry.output), stderr: mask(entry.stderr) };
      case 'result': {
        const { output, details } = entry;
        const stderr = mask(details?.stderr) ?? '';
        return { ...entry, output: mask(output), details: details && { ...details, stderr } };
      }
      default:
        return entry;
    }
  };
  return { path, start, entries: entries.map(maskEntry) };
}
