// Passes the plugin's options to routes and components. virtual.d.ts has the types of these modules.

import { resolve } from 'node:path';
import { removeBase } from '../../runner/index.ts';
import type { Options } from '../options.ts';
import type { OtherPlugins } from '../other-plugins.ts';
import { ownFile } from '../own-file.ts';
import type { Project } from '../project.ts';
import type { ResultsReader } from './results-reader.ts';

export interface Site extends Project, OtherPlugins {
  readonly title: string;
  readonly summary: string;
}

export type Settings = Site &
  Pick<Options, 'shippedDrills' | 'llms' | 'escalation' | 'groups' | 'record' | 'everyPage'> &
  Pick<Options, 'deadlines' | 'setup' | 'testSystem' | 'demo'> & {
    readonly hasSearch: boolean;
    readonly hasOfflineCopy: boolean;
  };

export const settingsModule = '\0virtual:runbooks/settings';
export const recordModule = '\0virtual:runbooks/record';

/** A plugin for Vite. */
export function virtualModules(options: Options, site: Site, results: ResultsReader) {
  const { shippedDrills, llms, alertDetails, statusDetails, escalation, groups, offline } = options;
  const locate = (link: string | undefined) =>
    link && site.layout.linksHaveBase ? (removeBase(site.base, link) ?? link) : link;
  const settings: Settings = {
    ...site,
    shippedDrills,
    llms,
    escalation: locate(escalation),
    setup: locate(options.setup),
    groups,
    record: options.record,
    deadlines: options.deadlines,
    testSystem: options.testSystem,
    demo: options.demo,
    everyPage: options.everyPage,
    hasSearch: options.search !== undefined,
    hasOfflineCopy: offline !== undefined,
  };
  const exportFile = (name: string, file: string | undefined): string =>
    file === undefined
      ? `export const ${name} = undefined;`
      : `export { default as ${name} } from ${JSON.stringify(resolve(site.root, file))};`;
  const modules = new Map([
    [settingsModule, `export const settings = ${JSON.stringify(settings)};`],
    [
      '\0virtual:runbooks/components',
      exportFile('AlertDetails', alertDetails) + exportFile('StatusDetails', statusDetails),
    ],
    [
      '\0virtual:runbooks/styles',
      exportFile(
        'stylesheet',
        options.everyPage ? undefined : `${ownFile('styles/index.css')}?url`,
      ),
    ],
    ['\0empty', 'export default {};'],
  ]);
  return {
    name: 'runbooks-virtual-modules',
    enforce: 'pre' as const,
    resolveId(id: string, importer = '') {
      // jq asks for these only where it finds Node. Vite would warn about each.
      if (importer.includes('/jq-wasm/') && ['fs', 'path', 'crypto'].includes(id)) return '\0empty';
      const own = `\0${id}`;
      return id.startsWith('virtual:') && (modules.has(own) || own === recordModule)
        ? own
        : undefined;
    },
    async load(id: string) {
      if (id !== recordModule) return modules.get(id);
      // Judging happens here, because code that Vite has bundled cannot find the worker that runs jq.
      const json = await results.show();
      return `export const { results, checks } = JSON.parse(${JSON.stringify(json)});`;
    },
  };
}
