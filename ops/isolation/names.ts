// Name resolution for test clusters: a hosts file, and in loopback mode also a curl configuration, because curl can
// resolve names without changing the machine's settings.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { clusterFiles, nodeFiles } from '../layout.ts';
import type { ClusterRecord } from '../state/record.ts';

/** Writes these files for the operator's environment and for every node's host. */
export function writeNames(record: ClusterRecord, folder: string): void {
  const files = clusterFiles(folder);
  writeFileSync(files.hosts, hostsFile(record));
  if (record.isolation !== 'loopback') return;
  writeCurl(files.curl, curlLines(record));
  for (const host of record.hosts) {
    const own = `connect-to = "localhost::${host.address}:"`;
    writeCurl(nodeFiles(folder, host.id).curl, [...curlLines(record), own]);
  }
}

/** This system's /etc/passwd, with a name for the ordinary user of users.sh. The first entry for an id counts. */
export function usersWithOperator(): string {
  return `ops:x:1000:1000::${homedir()}:/bin/bash\n${readFileSync('/etc/passwd', 'utf8')}`;
}

function hostsFile(record: ClusterRecord): string {
  const lines = ['127.0.0.1 localhost', '::1 localhost ip6-localhost'];
  for (const host of record.hosts) lines.push(`${host.address} ${host.id}`);
  return `${lines.join('\n')}\n`;
}

function curlLines(record: ClusterRecord): readonly string[] {
  return record.hosts.map((host) => `connect-to = "${host.id}::${host.address}:"`);
}

function writeCurl(folder: string, lines: readonly string[]): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, '.curlrc'), `${lines.join('\n')}\n`);
}
