// The part of the masker that needs no list of secrets. It is all that a browser and the tools for hosts can use.
import { findForms, tokenFormats } from './forms.ts';
import { isNamedSecret, mayNameSecret, secretFilePattern } from './names.ts';
import { hasMask, labelSecret, mergeSpans, replaceSpans, secretMarker } from './spans.ts';

export {
  hasMask,
  labelSecret,
  mayNameSecret,
  replaceSpans,
  secretFilePattern,
  secretMarker,
  tokenFormats,
};

/** Hides what has the form of a secret or follows the name of one, and leaves everything else as it is. */
export function maskForms(text: string): string {
  return replaceSpans(text, mergeSpans(findForms(text)), () => secretMarker);
}

/** Returns whether a variable is a secret by its name, contains one, or has had one taken out. */
export function containsSecret(name: string, value: string): boolean {
  return isNamedSecret(name, value) || hasMask(value) || findForms(value).length > 0;
}
