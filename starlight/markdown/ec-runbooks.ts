// Has Expressive Code show and copy the blocks of runbooks exactly as they run. Other pages keep the site's settings.
import type { ExpressiveCodeBlock, ExpressiveCodePlugin } from '@expressive-code/core';
import { select } from '@expressive-code/core/hast';
import { restoreTabs } from './code-tabs.ts';
import { isRunbookFile } from './is-runbook.ts';

type Context = { readonly codeBlock: ExpressiveCodeBlock };

const literalCode: ExpressiveCodePlugin = {
  name: 'Literal code',
  hooks: {
    // With a title, a first comment such as `# /etc/hosts` stays part of the command.
    preprocessMetadata: ({ codeBlock }) => {
      (codeBlock.props as { title?: string }).title ??= '';
    },
    preprocessCode: ({ codeBlock }) => restoreTabs(codeBlock),
    // Comment lines inside a here-document are part of the file that it writes. Line breaks are encoded as U+007F.
    postprocessRenderedBlock: ({ codeBlock, renderData }) => {
      const button = select('.copy button', renderData.blockAst);
      if (button) button.properties['dataCode'] = codeBlock.code.replaceAll('\n', '\u007f');
    },
  },
};

export function ecRunbooks(
  steps: ExpressiveCodePlugin,
  everyPage: boolean,
): readonly ExpressiveCodePlugin[] {
  const isOwn = ({ codeBlock }: Context): boolean =>
    everyPage || isRunbookFile(codeBlock.parentDocument?.sourceFilePath);
  return [limitPlugin(literalCode, isOwn), limitPlugin(steps, isOwn)];
}

/** The hooks are inherited, because Starlight's `<Code>` refuses a configuration in which it can see functions. */
function limitPlugin(
  plugin: ExpressiveCodePlugin,
  applies: (context: Context) => boolean,
): ExpressiveCodePlugin {
  const hooks = Object.entries(plugin.hooks ?? {}).map(([name, hook]) => [
    name,
    (context: Context) => (applies(context) ? hook(context) : undefined),
  ]);
  return { ...plugin, hooks: Object.create(Object.fromEntries(hooks)) };
}
