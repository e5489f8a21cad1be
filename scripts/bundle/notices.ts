// Writes what must be distributed with a bundle: the licences of the software inside, and its list in CycloneDX.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Metafile } from 'esbuild';
import { type Component, findComponents } from './components.ts';
import { type PackageInfo, readPackageInfo } from './package-info.ts';

/** `name`: of the package that has the bundles. Default: this project's. */
export async function writeNotices(
  root: string,
  target: string,
  metafiles: readonly Metafile[],
  name?: string,
): Promise<void> {
  const components = findComponents(root, metafiles);
  const info = { ...(await readPackageInfo(root)), ...(name && { name }) };
  await mkdir(target, { recursive: true });
  await writeFile(join(target, 'sbom.cdx.json'), formatCycloneDx(info, components));
  await writeFile(join(target, 'THIRD-PARTY-NOTICES.md'), formatNotices(components));
}

function formatNotices(components: readonly Component[]): string {
  const entries = components.map(({ name, version, license, text, inside }) => {
    const title = `${name}${version ? ` ${version}` : ''} (${license})${inside ? `, inside ${inside}` : ''}`;
    return `## ${title}\n\n${text.replaceAll('\r', '').replaceAll(/^(?=.)/gm, '    ')}\n`;
  });
  return `# Software in this package\n\n${entries.join('\n')}`;
}

/** Without a time or serial number, so that the same sources give the same file. */
function formatCycloneDx(own: PackageInfo, components: readonly Component[]): string {
  const describe = (type: string, { name, version, license }: PackageInfo | Component) => ({
    ...{ type, name, version },
    licenses: [{ expression: license }],
  });
  const bom = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: { component: describe('application', own) },
    components: components.map((one) => ({
      ...describe('library', one),
      'bom-ref': one.purl,
      purl: one.purl,
    })),
  };
  return `${JSON.stringify(bom, null, 2)}\n`;
}
