// Findings about configuration and secrets: invalid on a host, different between hosts, or not in effect.
import { findOddOnes } from '../../../../host/index.ts';
import { matchesError } from '../codes.ts';
import type { Facts, NodeFacts, NodeSettings } from '../facts.ts';
import { type Finding, finding, list, on } from './finding.ts';
import { missedBy, ownLink, responds, untilRestart } from './situation.ts';

export function configurationFindings(facts: Facts): readonly Finding[] {
  return [
    ...facts.nodes.flatMap((node) => [
      ...refusal(node),
      ...notTried(node),
      ...notInEffect(node, facts),
    ]),
    ...secrets(facts),
  ];
}

function refusal(node: NodeFacts): readonly Finding[] {
  const { refusal: text, path = '' } = node.host?.configuration ?? {};
  // The dates of certificates have findings of their own.
  if (
    !text ||
    matchesError('certificate-expired', text) ||
    matchesError('certificate-not-yet-valid', text)
  )
    return [];
  const user = node.host?.service.user ?? 'root';
  const command = on(node, 'sudo', '-u', user, 'engram', 'config', 'check', '--config', path);
  return [
    finding(codeOf(text), untilRestart(node), node, {
      evidence: [text],
      command,
      details: { error: text },
    }),
  ];
}

function codeOf(refusal: string): Finding['code'] {
  if (matchesError('certificate-key-mismatch', refusal)) return 'certificate-key-mismatch';
  return matchesError('secret-file-unusable', refusal) ? 'secret-file-unusable' : 'config-invalid';
}

/** Someone has corrected a file of a node that failed, and no start has read it yet. */
function notTried(node: NodeFacts): readonly Finding[] {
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

/** The process does not accept what its host's file has now. */
export function hasStaleSecret(node: NodeFacts): boolean {
  const { settings, changed = [] } = node.host?.configuration ?? {};
  const isChanged = changed.includes(settings?.secretFile ?? '');
  return isChanged && responds(node) && ownLink(node)?.udp === false;
}

function notInEffect(node: NodeFacts, facts: Facts): readonly Finding[] {
  const { path = '', settings, certificate, changed = [] } = node.host?.configuration ?? {};
  const { settings: used, certificate: served } = node.api;
  const isEdited = settings && used && changed.includes(path) && !isSame(settings, used);
  const isRenewed = certificate && served && certificate.fingerprint !== served.fingerprint;
  const files = [
    isEdited ? path : null,
    hasStaleSecret(node) ? settings?.secretFile : null,
    isRenewed ? settings?.certificateFile : null,
  ].flatMap((file) => (file && changed.includes(file) ? [file] : []));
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

/** Seeds do not count: a running node has no use for them. */
function isSame(inFile: NodeSettings, used: NodeSettings): boolean {
  return Object.entries(inFile).every(
    ([key, value]) =>
      key === 'seeds' ||
      value === used[key as keyof NodeSettings] ||
      (value === null && (key === 'id' || key === 'advertised')),
  );
}

function secrets({ nodes }: Facts): readonly Finding[] {
  const secret = findOddOnes(nodes, ({ host }) => host?.configuration?.secretChecksum).map(
    ({ node, others }) => {
      const path = node.host?.configuration?.settings?.secretFile ?? '';
      return finding(
        'cluster-secret-differs',
        hasStaleSecret(node) ? 'warning' : 'critical',
        node,
        {
          evidence: [`${path} has a different checksum than on ${list(others)}`],
          command: on(node, 'sudo', 'sha256sum', path),
        },
      );
    },
  );
  const namesOn = (id: string | undefined) =>
    list(nodes.find((node) => node.id === id)?.host?.configuration?.keyNames ?? []) || 'none';
  const keys = findOddOnes(nodes, ({ host }) => host?.configuration?.keysChecksum).map(
    ({ node, others }) => {
      const path = node.host?.configuration?.settings?.keysFile ?? '';
      return finding('api-keys-differ', 'critical', node, {
        evidence: [
          `${path} has a different checksum than on ${list(others)}`,
          `Keys here: ${namesOn(node.id)}; on ${others[0]}: ${namesOn(others[0])}`,
        ],
        command: on(node, 'sudo', 'engram', 'key', 'list', '--file', path),
      });
    },
  );
  return [...secret, ...keys];
}
