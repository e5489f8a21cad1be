// Starlight's table of contents finds the blocks that it watches with a selector that asks `:has()` of every element of
// the page. On a long runbook that blocks a phone for a third of a second. The blocks of a runbook have one parent.

const slow = /main :where\([^)]+\.sl-heading-wrapper\) ~ \*:not\(:has\([^)]+\)\)/;

/** A plugin for Vite. */
export const patchStarlightToc = {
  name: 'patch-starlight-toc',
  transform(code: string, id: string): string | undefined {
    if (!/\/starlight-toc\.[jt]s$/.test(id)) return undefined;
    if (!slow.test(code))
      throw new Error(
        'Starlight has changed its table of contents: update or remove patch-starlight-toc.ts',
      );
    return code
      .replace(slow, '.facts-page > *')
      .replaceAll(/(main (?:\.sl-markdown-content )?> \*):not/g, ':is($1):not');
  },
};
