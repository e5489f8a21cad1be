// The plugin's options. Paths are relative to the project unless a comment says otherwise.
import { AstroError } from 'astro/errors';
import { z } from 'zod';

const strings = z.array(z.string()).default([]);
const callback = <Type>() =>
  z.custom<Type>((value) => typeof value === 'function', 'Expected a function');

/** Gets the folder of the built site and returns a whole HTML document. */
type RenderPage = (site: string) => Promise<string>;

const optionsSchema = z
  .strictObject({
    /** The page that says whom to call: a path on the site, or a URL. Every alert's page links to it. */
    escalation: z.string().optional(),
    /** The page that says where to run the commands. A reader whose shell does not find a program gets a link to it. */
    setup: z.string().optional(),
    /** By the name of an alert, or else by its severity, the sentence that says how soon to respond. */
    deadlines: z.record(z.string(), z.string()).default({}),
    /** What the tests run against. It completes the sentence “This page passed its tests against …”. */
    testSystem: z.string().min(1).optional(),
    /** A record of one scenario. Visitors can click through it at /try-an-incident/. */
    demo: z.string().min(1).optional(),
    /** Labels for the folders of runbooks, in the order of the list at /operations/. Other folders follow. */
    groups: z.record(z.string(), z.string()).default({}),
    /** An Astro component to show below each alert of a page. It gets the alert as its `name` property. */
    alertDetails: z.string().optional(),
    /** An Astro component to show on the status page, below the table of runbooks. */
    statusDetails: z.string().optional(),
    /** The file that `runbook record` writes, or a pattern for several. The site shows its results, and those of this checkout. */
    record: z.string().min(1).optional(),
    /** Gives all pages the look of runbooks: description, keywords, date, styles, and literal punctuation and code. */
    everyPage: z.boolean().default(false),
    /** Results to show for the alerts whose drill has not run in this checkout. */
    shippedDrills: z.string().optional(),
    /** The folder with the SVG files that `<!-- drawing: NAME -->` names. */
    drawings: z.string().default('src/drawings'),
    /** A search that forgives typos and missing words. Default: Starlight's own. */
    search: z
      .strictObject({
        /** Words in lower case that are too common on this site to help a query. */
        fillers: strings,
        /** The start of alert names, which a query may leave out. */
        alertPrefix: z.string().default(''),
        /** Factors for the scores of pages, by the start of their URL path. The first match counts. */
        weights: z.record(z.string(), z.number().positive()).default({}),
        /** Returns what readers might type, by the path of the page that they need. Indexed, never shown. */
        phrases: callback<() => Readonly<Record<string, readonly string[]>>>().optional(),
        /** Returns what programs print, without its variable parts, by the path of the page that helps. */
        messages: callback<() => Readonly<Record<string, readonly string[]>>>().optional(),
      })
      .optional(),
    /** /llms.txt. The summary defaults to the site's description; `exclude` lists starts of page ids. */
    llms: z.strictObject({ summary: z.string().optional(), exclude: strings }).prefault({}),
    /** Writes /runbooks.html, with all runbooks and all of /operations/. `exclude` lists URL paths. Needs `search`. */
    oneFile: z
      .strictObject({ title: z.string().default('Runbooks in one file'), exclude: strings })
      .optional(),
    /** Has browsers keep a copy for outages. Both are glob patterns in the built site. */
    offline: z.strictObject({ pages: strings.default(['**/*.html']), exclude: strings }).optional(),
    /** Gives every page a Content Security Policy that allows only the site's own files. */
    contentPolicy: z.boolean().default(false),
    /** Pages without the site's layout and styles, by path in the built site. */
    standalonePages: z.record(z.string(), callback<RenderPage>()).default({}),
  })
  .refine(({ oneFile, search }) => !oneFile || search, '`oneFile` needs `search`');

export type RunbooksOptions = z.input<typeof optionsSchema>;
export type Options = z.output<typeof optionsSchema>;

export function parseOptions(options: unknown): Options {
  const parsed = optionsSchema.safeParse(options);
  if (parsed.success) return parsed.data;
  throw new AstroError(
    `Invalid options for the runbooks plugin:\n${z.prettifyError(parsed.error)}`,
  );
}
