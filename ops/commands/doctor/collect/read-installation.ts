// From the output of a host's commands to the facts of its program and configuration. The functions are pure.

import {
  type HostBasics,
  linesOf,
  maskLikelySecrets,
  readCertificate,
  type Sections,
} from '../../../../host/index.ts';
import type { Configuration, Program } from '../facts.ts';
import type { Installation } from './scripts.ts';
import { settingsInFile } from './settings.ts';

/** Null without a unit that systemd has loaded. */
export function readInstallation(
  { properties }: HostBasics,
  sections: Sections,
): Installation | null {
  const program = /path=(\S+)/.exec(properties['ExecStart'] ?? '')?.[1];
  const [config] = linesOf(sections, 'path');
  if (program === undefined || config === undefined) return null;
  const pairs = linesOf(sections, 'variables').map(
    (line) => /^(\w+)=(.*)$/.exec(line)?.slice(1) ?? [],
  );
  const variables = Object.fromEntries(pairs);
  const encoded = sections.get('config');
  const text =
    encoded?.code === 0 ? Buffer.from(encoded.lines.join(''), 'base64').toString() : null;
  const settings = text === null ? null : settingsInFile(text, variables);
  return { program, user: properties['User'] || 'root', config, variables, settings };
}

export function readProgram(sections: Sections, { program: path }: Installation): Program | null {
  const ran = sections.get('program');
  if (ran === undefined) return null;
  const [architecture = null, sum, ...failed] = linesOf(sections, 'release');
  const said =
    ran.lines.find((line) => /Error|denied|found|No such|setpriv|^id:/.test(line)) ?? ran.lines[0];
  return {
    path,
    version: /^engram (\S+)$/.exec(ran.lines[0] ?? '')?.[1] ?? null,
    failure: ran.code === 0 ? null : (said?.slice(0, 300) ?? `exit code ${ran.code}`),
    architecture,
    checksum: ran.lines.includes('switched') ? null : (sum?.slice(0, 16) ?? null),
    altered: failed.flatMap((line) => /^(.+): FAILED/.exec(line)?.[1] ?? []),
  };
}

export function readConfiguration(
  sections: Sections,
  { config, settings }: Installation,
): Configuration {
  const check = sections.get('check');
  const refusal =
    check?.code === 1 ? check.lines.find((line) => line.startsWith('engram: ')) : undefined;
  const [keys, ...names] = linesOf(sections, 'keys');
  return {
    path: config,
    settings,
    refusal: refusal === undefined ? null : maskLikelySecrets(refusal.slice('engram: '.length)),
    secretChecksum: linesOf(sections, 'secret')[0]?.slice(0, 8) ?? null,
    keysChecksum: keys?.slice(0, 8) ?? null,
    keyNames: names.flatMap((line) => /^"name": *"(.*)"$/.exec(line)?.[1] ?? []),
    certificate: readCertificate(linesOf(sections, 'certificate').join('\n')),
    changed: linesOf(sections, 'changed'),
  };
}
