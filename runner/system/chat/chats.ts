// The chats that the runner can post to: how each marks up text, how much it takes, and what it expects as a body. Pure.

export const formats = ['slack', 'markdown', 'discord', 'json'] as const;
export type Format = (typeof formats)[number];

export interface Style {
  readonly bold: (text: string) => string;
  /** For a page's own words. */
  readonly prose: (text: string) => string;
  /** For labels and output. */
  readonly quote: (text: string) => string;
  readonly output: (text: string) => string;
  /** Changes no character that a reader would copy. */
  readonly command: (text: string) => string;
  /** Whether the chat would show this command as it is. */
  readonly canShow: (command: string) => boolean;
  readonly link: (url: string, title: string) => string;
}

interface Chat {
  readonly style: Style;
  /** Of one message. It leaves 100 characters of the chat's own limit for a note about a delay. */
  readonly mostCharacters: number;
}

const escapeSlack = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
/** Code has no escape for a backtick, and some chats find these mentions even there. */
const defuse = (text: string): string =>
  text.replaceAll('`', "'").replaceAll(/@(?=(?:channel|here|all|everyone)\b)/gi, '@\u200b');
const defuseSlack = (text: string): string => defuse(escapeSlack(text));
const escapeMarkdown = (text: string): string => defuse(text).replaceAll(/[\\*_~[\]<>|#]/g, '\\$&');
const fence = (text: string): string => `\`\`\`\n${text}\n\`\`\``;
const hasNoFence = (text: string): boolean => !text.includes('```');
const keep = (text: string): string => text;

const slack: Style = {
  bold: (text) => `*${text}*`,
  prose: defuseSlack,
  quote: (text) => `\`${defuseSlack(text)}\``,
  output: (text) => fence(defuseSlack(text)),
  command: (text) => fence(escapeSlack(text)),
  canShow: hasNoFence,
  link: (url, title) => `<${escapeSlack(url.replaceAll('|', '%7C'))}|${title}>`,
};

/** These chats show a block of code as it is, so an entity in it would become part of the command. */
const markdown: Style = {
  bold: (text) => `**${text}**`,
  prose: escapeMarkdown,
  quote: (text) => `\`${defuse(text)}\``,
  output: (text) => fence(defuse(text)),
  command: fence,
  canShow: hasNoFence,
  link: (url, title) => `[${title}](${url.replaceAll('(', '%28').replaceAll(')', '%29')})`,
};

/** Matches the `<` of what Mattermost takes for Slack's markup, even in code: `<url|title>`, `<!channel>` and `<@user>`. */
const slackMarkup = /<(?=[^\n<|>]+\|[^\n|>]+>|!(?:channel|here|all)>|@\w+>)/g;
const defuseMarkup = (text: string): string => text.replaceAll(slackMarkup, '‹');

const mattermost: Style = {
  ...markdown,
  prose: (text) => markdown.prose(defuseMarkup(text)),
  quote: (text) => markdown.quote(defuseMarkup(text)),
  output: (text) => markdown.output(defuseMarkup(text)),
  canShow: (command) => hasNoFence(command) && defuseMarkup(command) === command,
};

const plain: Style = {
  bold: keep,
  prose: keep,
  quote: keep,
  output: (text) => text.replaceAll(/^/gm, '  '),
  command: keep,
  canShow: hasNoFence,
  link: (url, title) => `${title}: ${url}`,
};

/** Slack splits a text of over 4,000 characters, even within a command, and so do older Mattermost servers. Discord refuses over 2,000. */
export const chats: Readonly<Record<Format, Chat>> = {
  slack: { style: slack, mostCharacters: 3_900 },
  markdown: { style: mattermost, mostCharacters: 3_900 },
  discord: { style: markdown, mostCharacters: 1_900 },
  json: { style: plain, mostCharacters: 3_900 },
};

/** Discord's flag SUPPRESS_EMBEDS. */
const withoutPreviews = 4;

/** Returns what is sent for a stored body, which always has its text in `text`. */
export function formatRequest(body: { readonly text: string }, format: Format): object {
  if (format !== 'discord') return body;
  return { content: body.text, allowed_mentions: { parse: [] }, flags: withoutPreviews };
}

/** The format for a webhook whose owner has named none. Slack's is the default. */
export function guessFormat({ hostname, pathname }: URL): Format {
  if (/(?:^|\.)discord(?:app)?\.com$/.test(hostname)) return 'discord';
  // Mattermost's webhooks end in /hooks/ and 26 letters and digits, on any host.
  return /\/hooks\/[a-z\d]{26}$/.test(pathname) ? 'markdown' : 'slack';
}

/** Returns the address to post to. Without `wait`, Discord answers with a success before it has checked the message. */
export function adaptAddress(url: URL, format: Format): URL {
  if (format !== 'discord') return url;
  const adapted = new URL(url);
  // Discord's address for Slack's format would show Slack's escapes as they are.
  adapted.pathname = url.pathname.replace(/\/slack\/?$/, '');
  adapted.searchParams.set('wait', 'true');
  return adapted;
}
