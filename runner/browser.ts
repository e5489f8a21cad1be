// The entry point for the script that a page loads first: small, and nothing behind it needs Node.
export { composeCommand, type Need, quoteWord } from './incident/log/command.ts';
export { findFlaw } from './incident/log/flaw.ts';
export { type Parameter, readLabel } from './model/parameter.ts';
