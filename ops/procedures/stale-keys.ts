// A newly installed host gets its API keys from an operator's copy. An old copy would let a revoked key in again.
import { isRevoked, parseKeyFile } from '../../cluster/contract.ts';
import { readHostSettings } from '../client/host-data.ts';
import { type Host, readHostFile } from '../client/host-file.ts';

/** Returns a sentence for each key that the new host would accept, and a running member does not. */
export async function listStaleKeys(newcomer: Host, member: Host): Promise<readonly string[]> {
  const { find } = await readHostSettings(member);
  const path = find('security.api_keys.storage_path', 'ENGRAM_API_KEY_PATH');
  if (path === undefined) return [];
  const [own, current] = await Promise.all([
    readValidIds(newcomer, path),
    readValidIds(member, path),
  ]);
  return own
    .filter((id) => !current.includes(id))
    .map(
      (id) =>
        `${newcomer.node} would accept the API key ${id}, which ${member.node} does not: run \`sudo engram key revoke --file ${path} ${id}\` there`,
    );
}

/** A missing or damaged file lets nobody in. The node reports that itself when it starts. */
async function readValidIds(host: Host, path: string): Promise<readonly string[]> {
  const { bytes } = await readHostFile(host, path);
  const parsed = parseKeyFile(String(bytes ?? '').replace(/^\uFEFF/, ''));
  if (parsed.kind !== 'valid') return [];
  return parsed.file.keys.filter((row) => !isRevoked(row)).map(({ id }) => id);
}
