// What the plugin does differently beside other plugins of Starlight.
import { findRoute } from '../runner/index.ts';
import { formatAddress } from './address.ts';
import type { Project } from './project.ts';

export interface OtherPlugins {
  /** starlight-llms-txt writes a fuller file at that address. */
  readonly hasLlmsTxt: boolean;
  /** starlight-sidebar-topics refuses a page that has a sidebar and is in no topic. */
  readonly hasTopics: boolean;
  readonly hasLinksValidator: boolean;
}

export function findOtherPlugins(plugins: readonly { readonly name: string }[] = []): OtherPlugins {
  const has = (wanted: string): boolean => plugins.some(({ name }) => name === wanted);
  return {
    hasLlmsTxt: has('starlight-llms-txt'),
    hasTopics: has('starlight-sidebar-topics'),
    hasLinksValidator: has('starlight-links-validator'),
  };
}

/** starlight-links-validator knows only pages that are written in Markdown. Returns what to do about the others. */
export function adviseLinksValidator(project: Project): string {
  const lists = (['/alerts/', '/operations/', '/status/'] as const).map((route) =>
    formatAddress(project, findRoute(project.layout, route)),
  );
  const alerts = `${project.base}${findRoute(project.layout, '/operations/runbooks/')}**`;
  const exclude = JSON.stringify([...lists, alerts]);
  return `starlight-links-validator does not know the pages that this plugin adds. If it rejects a link to one, give it the option \`exclude: ${exclude}\`.`;
}
