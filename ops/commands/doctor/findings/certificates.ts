// Findings about certificates: dates, names and authority.
import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { quoteWord } from '../../../cli/shell-quote.ts';
import type { Certificate, Facts, NodeFacts } from '../facts.ts';
import { date, duration, type Finding, finding, list, on } from './finding.ts';
import { blame, brokenLinks } from './links.ts';
import { ownLink, settingsOf } from './situation.ts';

/** As in the alert. */
const expiringMs = 14 * 86_400_000;

export function certificateFindings(facts: Facts): readonly Finding[] {
  const own = facts.nodes.flatMap((node) => {
    const served = node.api.certificate;
    const inFile = node.host?.configuration?.certificate ?? null;
    const now = served === null ? [] : judge(node, served, facts.at, 'The node’s certificate');
    if (now.length > 0 || inFile === null || inFile.fingerprint === served?.fingerprint) return now;
    const next = judge(node, inFile, facts.at, 'The certificate on its host');
    return served === null ? next : next.map((one) => ({ ...one, severity: 'warning' as const }));
  });
  const explained = own.filter(({ severity }) => severity === 'critical').map(({ node }) => node);
  return [...own, ...distrust(facts, explained)];
}

function judge(node: NodeFacts, certificate: Certificate, now: number, subject: string) {
  const { from, until } = certificate;
  const report = (code: Finding['code'], text: string): readonly Finding[] => [
    finding(code, code === 'certificate-expiring' ? 'warning' : 'critical', node, {
      evidence: [`${subject} ${text}`],
      command: show(node),
    }),
  ];
  if (until < now) return report('certificate-expired', `expired at ${date(until)}`);
  if (from > now) return report('certificate-not-yet-valid', `is valid from ${date(from)}`);
  const parsed = new X509Certificate(certificate.pem);
  // Other nodes use its address; the operator may use a name.
  const address = ownLink(node)?.address ?? '';
  const used = [
    node.pod?.serverName ?? new URL(node.url).hostname.replace(/^\[|\]$/g, ''),
    isIP(address) ? address : '',
  ];
  const lacking = used.filter(
    (name) => name !== '' && !(isIP(name) ? parsed.checkIP(name) : parsed.checkHost(name)),
  );
  if (lacking.length > 0) {
    const names = parsed.subjectAltName ?? 'no name';
    return report('certificate-wrong-name', `is for ${names}, and not for ${list(lacking)}`);
  }
  if (until - now >= expiringMs) return [];
  return report('certificate-expiring', `expires in ${duration(until - now)}, at ${date(until)}`);
}

function show(node: NodeFacts): string {
  const fields = ['-noout', '-dates', '-issuer', '-ext', 'subjectAltName'];
  const file = settingsOf(node)?.certificateFile;
  if (node.api.certificate === null && file)
    return on(node, 'sudo', 'openssl', 'x509', '-in', file, ...fields);
  const { hostname, port } = new URL(node.url);
  const address = quoteWord(`${hostname}:${port || 443}`);
  return `openssl s_client -connect ${address} </dev/null 2>/dev/null | openssl x509 ${fields.join(' ')}`;
}

function distrust(facts: Facts, explained: readonly (string | null)[]): readonly Finding[] {
  const open = facts.nodes.filter(({ id }) => !explained.includes(id));
  const broken = brokenLinks(facts, ({ link }) => link.tcp === 'untrusted').filter(
    ({ from, to }) => open.includes(to) && settingsOf(from)?.certificateFile,
  );
  const blamed = blame(broken, ({ api }) => Boolean(api.certificate?.distrust));
  return facts.nodes.flatMap((node) => {
    const links = blamed.get(node) ?? [];
    const why = open.includes(node) ? node.api.certificate?.distrust : null;
    if (links.length === 0 && !why) return [];
    const by = links.filter(({ to }) => to === node).map(({ from }) => from.id);
    const of = links.filter(({ from }) => from === node).map(({ to }) => to.id);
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
