// What `--lived-in` adds to a cluster's secrets and backups: a revoked key, a company's authority, and another cluster's exports.
import { chownSync, existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { MachineSet } from './create.ts';
import samples from './lived-in-samples.json' with { type: 'json' };
import { filesOnMachine } from './node-files.ts';
import { writeAsOperator } from './operator.ts';

const dayMs = 86_400_000;

/** A backup of the key file still has it. With an even seed it was only removed, as older releases revoke. */
export async function addRevokedKey({ nodes, operator }: MachineSet, seed: number): Promise<void> {
  const copy = join(operator.root, 'home/ops/engram-secrets/api_keys.json');
  if (!existsSync(copy)) return;
  const { formatKeyFile, generateKey, revokeRow } = await import('../../../../cluster/contract.ts');
  const { key, row } = await generateKey(
    { name: 'former-admin', scopes: ['admin'], spaces: null, expires_at: null, rate_limit: null },
    Date.now() - 90 * dayMs,
  );
  const { keys } = JSON.parse(readFileSync(copy, 'utf8'));
  const [stale = '', current = ''] = [
    [row],
    seed % 2 === 0 ? [] : [revokeRow(row, Date.now() - dayMs)],
  ].map((more) => formatKeyFile({ version: 1, keys: [...keys, ...more] }));
  for (const file of [copy, ...nodes.map(({ root }) => join(root, filesOnMachine.keys))]) {
    const { uid, gid } = statSync(file);
    writeFileSync(`${file}.~1~`, stale, { mode: 0o600 });
    chownSync(`${file}.~1~`, uid, gid);
    writeFileSync(file, current);
  }
  writeAsOperator(operator, 'home/ops/former-admin.key', key);
}

/** It comes first, and nobody has its key. */
export function addCompanyAuthority({ nodes, operator }: MachineSet): void {
  for (const file of [...nodes, operator].map(({ root }) => join(root, filesOnMachine.ca)))
    if (existsSync(file)) writeFileSync(file, samples.authority + readFileSync(file, 'utf8'));
}

/** One is dated ahead, so that it stays the newest. The others are old and many enough to be pruned. */
export function addForeignBackups(share: string): void {
  const { manifest, files } = samples;
  for (const days of [-0.05, 31, 32, 33, 34, 35, 36, 37]) {
    const wallMs = Date.now() - Math.round(days * dayMs);
    const id = `snap_${new Date(wallMs).toISOString().slice(0, 19).replaceAll(/\D/g, '_')}`;
    const folder = join(share, id, manifest.node_id);
    const snapshot = { ...manifest.snapshot, snapshot_id: id, time: { wallMs, counter: 0 } };
    const all = {
      ...files,
      'export.json': JSON.stringify({ ...manifest, exported_at_ms: wallMs, snapshot }),
    };
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    for (const [name, text] of Object.entries(all))
      writeFileSync(join(folder, name), text, { mode: 0o600 });
  }
}
