// Makes an image of a collection fit for the site, where that takes nothing from the picture.
import { findImageProblem, svgTag } from '../../project/site/images.ts';
import type { ImportNote } from './page.ts';

interface ConvertedImage {
  readonly notes: readonly ImportNote[];
  /** Absent: the file stays as it is. */
  readonly bytes?: Buffer;
  readonly isBroken?: true;
}

export function convertImage(original: Buffer): ConvertedImage {
  const problem = findImageProblem(original);
  if (problem === undefined) return { notes: [] };
  // draw.io keeps the source of a diagram in this attribute.
  const text = original
    .toString('latin1')
    .replace(svgTag, (tag) => tag.replace(/\scontent="[^"]*"/, ''));
  const bytes = Buffer.from(text, 'latin1');
  if (findImageProblem(bytes) !== undefined)
    return {
      notes: [{ line: 1, message: `Astro cannot read this image: ${problem}` }],
      isBroken: true,
    };
  const message =
    'the copy lacks the source of the diagram, with which Astro cannot read it: keep the original to edit it';
  return { notes: [{ line: 1, message }], bytes };
}
