// Findings about configuration and secrets: invalid on a host, different between hosts, or not in effect.
import { findOddOnes } from '../../../../host/index.ts';
import { matchesError } from '../codes.ts';
import type { Facts, NodeFacts, NodeSettings } from '../facts.ts';
import { type Finding, finding, list, on } from './finding.ts';
import { missedBy, ownLink, responds, untilRestart } from './situation.ts';

export function configurationFindings(facts: Facts): readonly Finding[] {
  return [
    ...facts.nodes.flatMap((node) => [
      ...checkRefusal(node),
      ...checkCorrectedFiles(node),
      ...checkRunningSettings(node, facts),
    ]),
    ...compareSecrets(facts),
    ...compareKeys(facts),
  ];
}

/** Reports a configuration with which the node would not start, in the words of its own check. */
function checkRefusal(node: NodeFacts): readonly Finding[] {
  const { refusal: text, path = '' } = node.host?.configuration ?? {};
  if (!text) return [];
  // The dates of certificates have findings of their own.
  if (matchesError('certificate-expired', text)) return [];
  if (matchesError('certificate-not-yet-valid', text)) return [];
  const user = node.host?.service.user ?? 'root';
  const command = on(node, 'sudo', '-u', user, 'engram', 'config', 'check', '--config', path);
  return [
    finding(classifyRefusal(text), untilRestart(node), node, {
      evidence: [text],
      command,
      details: { error: text },
    }),
  ];
}

function classifyRefusal(refusal: string): Finding['code'] {
  if (matchesError('certificate-key-mismatch', refusal)) return 'certificate-key-mismatch';
  return matchesError('secret-file-unusable', refusal) ? 'secret-file-unusable' : 'config-invalid';
}

/** Reports a failed node whose files somebody has corrected, and which no start has read yet. */
function checkCorrectedFiles(node: NodeFacts): readonly Finding[] {
  const { refusal: text, changed = [] } = node.host?.configuration ?? {};
  if (node.host?.service.state !== 'failing' || text || changed.length === 0) return [];
  return [
    finding('restart-needed', untilRestart(node), node, {
      evidence: changed.map((file) => `${file} has changed since the last start failed`),
      command: showChanges(node, changed),
    }),
  ];
}

function showChanges(node: NodeFacts, files: readonly string[]): string {
  return on(node, 'sudo', 'ls', '-lc', '--full-time', ...files);
}

/** Returns whether the process still uses an earlier secret: it ignores a ping with the one that its host has now. */
export function hasStaleSecret(node: NodeFacts): boolean {
  const { settings, changed = [] } = node.host?.configuration ?? {};
  const isChanged = changed.includes(settings?.secretFile ?? '');
  return isChanged && responds(node) && ownLink(node)?.udp === false;
}

/** Returns the files that have changed since the process read them, in a way that matters to it. */
function listUnreadFiles(node: NodeFacts): readonly string[] {
  const { path = '', settings, certificate, changed = [] } = node.host?.configuration ?? {};
  const { settings: used, certificate: served } = node.api;
  const files: string[] = [];
  if (settings && used && !isSame(settings, used)) files.push(path);
  if (settings?.secretFile && hasStaleSecret(node)) files.push(settings.secretFile);
  const isRenewed = certificate && served && certificate.fingerprint !== served.fingerprint;
  if (settings?.certificateFile && isRenewed) files.push(settings.certificateFile);
  return files.filter((file) => changed.includes(file));
}

/** Reports a process that needs a restart. That is critical once an old secret keeps it out of the cluster. */
function checkRunningSettings(node: NodeFacts, facts: Facts): readonly Finding[] {
  const files = listUnreadFiles(node);
  if (files.length === 0) return [];
  const isShutOut = hasStaleSecret(node) && missedBy(node, facts).length > 0;
  return [
    finding('restart-needed', isShutOut ? 'critical' : 'warning', node, {
      evidence: files.map(
        (file) => `The process still uses what ${file} had before its last change`,
      ),
      command: showChanges(node, files),
    }),
  ];
}

/** Returns whether the process uses the settings that its file has. */
function isSame(inFile: NodeSettings, used: NodeSettings): boolean {
  return Object.entries(inFile).every(([key, value]) => {
    // A running node has no use for its seeds.
    if (key === 'seeds') return true;
    // A node works these two out by itself if the file leaves them out.
    if (value === null && (key === 'id' || key === 'advertised')) return true;
    return value === used[key as keyof NodeSettings];
  });
}

/** Reports each node whose cluster secret is not the one that most nodes have. */
function compareSecrets({ nodes }: Facts): readonly Finding[] {
  const odd = findOddOnes(nodes, ({ host }) => host?.configuration?.secretChecksum);
  return odd.map(({ node, others }) => {
    const path = node.host?.configuration?.settings?.secretFile ?? '';
    // A process that has not read the new file yet still talks to the others.
    const severity = hasStaleSecret(node) ? 'warning' : 'critical';
    return finding('cluster-secret-differs', severity, node, {
      evidence: [`${path} has a different checksum than on ${list(others)}`],
      command: on(node, 'sudo', 'sha256sum', path),
    });
  });
}

/** Reports each node whose API keys are not those that most nodes have, with the names of the keys. */
function compareKeys({ nodes }: Facts): readonly Finding[] {
  const odd = findOddOnes(nodes, ({ host }) => host?.configuration?.keysChecksum);
  return odd.map(({ node, others }) => {
    const path = node.host?.configuration?.settings?.keysFile ?? '';
    const peer = nodes.find(({ id }) => id === others[0]);
    return finding('api-keys-differ', 'critical', node, {
      evidence: [
        `${path} has a different checksum than on ${list(others)}`,
        `Keys here: ${listKeyNames(node)}; on ${others[0]}: ${listKeyNames(peer)}`,
      ],
      command: on(node, 'sudo', 'engram', 'key', 'list', '--file', path),
    });
  });
}

function listKeyNames(node: NodeFacts | undefined): string {
  return list(node?.host?.configuration?.keyNames ?? []) || 'none';
}
