// Findings about certificates: dates, names and authority.
import { isIP } from 'node:net';
import {
  assignBlame,
  type Certificate,
  certificateFields,
  checkCertificate,
  formatCertificateCommand,
  listPairs,
} from '../../../../host/index.ts';
import { quoteWord } from '../../../cli/shell-quote.ts';
import type { NodeFacts } from '../facts.ts';
import { type Finding, finding, list } from './finding.ts';
import { ownLink, settingsOf } from './situation.ts';
import type { NodeView } from './view.ts';

export function certificateFindings(views: readonly NodeView[], at: number): readonly Finding[] {
  const own = views.flatMap(({ node }) => {
    const served = node.api.certificate;
    const inFile = node.host?.configuration?.certificate ?? null;
    const now = served === null ? [] : judge(node, served, at, 'The node’s certificate');
    if (now.length > 0 || inFile === null || inFile.fingerprint === served?.fingerprint) return now;
    const next = judge(node, inFile, at, 'The certificate on its host');
    return served === null ? next : next.map((one) => ({ ...one, severity: 'warning' as const }));
  });
  const explained = own.filter(({ severity }) => severity === 'critical').map(({ node }) => node);
  return [...own, ...distrust(views, explained)];
}

function judge(node: NodeFacts, certificate: Certificate, now: number, title: string) {
  // Other nodes use its address; the operator may use a name.
  const address = ownLink(node)?.address ?? '';
  const names = [
    node.pod?.serverName ?? new URL(node.url).hostname.replace(/^\[|\]$/g, ''),
    ...(isIP(address) ? [address] : []),
  ];
  return checkCertificate(node, { certificate, title, names, command: show(node) }, now);
}

function show(node: NodeFacts): string {
  const file = settingsOf(node)?.certificateFile;
  if (node.api.certificate === null && file) return formatCertificateCommand(node, file);
  const { hostname, port } = new URL(node.url);
  const address = quoteWord(`${hostname}:${port || 443}`);
  return `openssl s_client -connect ${address} </dev/null 2>/dev/null | openssl x509 ${certificateFields.join(' ')}`;
}

function distrust(
  views: readonly NodeView[],
  explained: readonly (string | null)[],
): readonly Finding[] {
  const open = views.filter(({ id }) => !explained.includes(id));
  const broken = listPairs(views).filter(
    ({ from, to, link }) =>
      link.tcp === 'untrusted' && open.includes(to) && settingsOf(from.node)?.certificateFile,
  );
  const blamed = assignBlame(broken, ({ node }) => Boolean(node.api.certificate?.distrust));
  return views.flatMap((view) => {
    const { node } = view;
    const links = blamed.get(view) ?? [];
    const why = open.includes(view) ? node.api.certificate?.distrust : null;
    if (links.length === 0 && !why) return [];
    const by = links.filter(({ to }) => to === view).map(({ from }) => from.id);
    const of = links.filter(({ from }) => from === view).map(({ to }) => to.id);
    const authority = settingsOf(node)?.authorityFile ?? 'the CA certificates of its system';
    return [
      finding('certificate-untrusted', 'critical', node, {
        evidence: [
          why ? `This host does not trust its certificate (${why}); see ENGRAM_CA_FILE` : undefined,
          by.length > 0 ? `Its certificate is not trusted on ${list(by)}` : undefined,
          of.length > 0 ? `With ${authority} it does not trust ${list(of)}` : undefined,
          node.api.certificate
            ? `Issuer of its certificate: ${node.api.certificate.issuer}`
            : undefined,
        ],
        command: show(node),
        affects: [...by, ...of],
      }),
    ];
  });
}
