// The shell code for hosts, as text, so that a bundle carries it.
import { readFileSync } from 'node:fs';
import { secretFilePattern } from '../../runner/mask/secrets.ts';

const readScripts = (...names: readonly string[]): string =>
  names.map((name) => readFileSync(new URL(`${name}.sh`, import.meta.url), 'utf8')).join('\n');

/** Every script begins with this one. */
export const listsScript: string = readScripts('lists');
export const sectionsScript: string = readScripts('sections');
/** This is all that a host's recorder needs. */
export const recorderScript: string = `secrets='${secretFilePattern}'\n${readScripts('unit', 'network', 'roles', 'facts', 'record')}`;
export const examinationScript: string = readScripts(
  'storage',
  'counters',
  'survey',
  'activity',
  'service',
  'examine',
);
export const probesScript: string = readScripts('storage', 'probes');
export const operatorScript: string = readScripts(
  '../edit/replace',
  '../edit/reload',
  'revert',
  'install',
);
