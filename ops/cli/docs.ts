import packageFile from '../../package.json' with { type: 'json' };

/** Where the site is published, without a last slash. */
export const docsUrl = packageFile.homepage.replace(/\/$/, '');

/** Empty at the root of a host. */
export const docsPath = docsUrl.replace(/^\w+:\/\/[^/]+/, '');
