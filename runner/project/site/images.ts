// Recognizes the images at which Astro stops a build. It reads the size of each image that a page has beside it.

/** Matches the name of such an image. */
export const imageFile = /\.(?:png|jpe?g|gif|svg|webp|avif)$/i;

/** Matches the start tag of an SVG image, such as `<svg width="4" height="3">`. */
export const svgTag = /<svg\s(?:[^>"']|"[^"]*"|'[^']*')*>/;

/** Astro looks for that tag in this many bytes. */
const searchedBytes = 1000;

/** Matches the first bytes of PNG, JPEG, GIF, WebP and AVIF, whatever the file is called. */
const signature = /^(?:\x89PNG|\xff\xd8|GIF8[79]a|RIFF.{4}WEBP|.{4}ftyp)/s;

/** Returns undefined if Astro can read the image. */
export function findImageProblem(bytes: Buffer): string | undefined {
  const start = bytes.toString('latin1', 0, searchedBytes);
  if (signature.test(start)) return undefined;
  if (start.startsWith('version https://git-lfs')) return 'it is only a pointer of Git LFS';
  const tag = svgTag.exec(start)?.[0];
  if (tag === undefined)
    return bytes.includes('<svg')
      ? `its tag \`<svg>\` does not end within ${searchedBytes} bytes`
      : 'it is no image';
  const hasSize = ['width', 'height'].every((name) =>
    new RegExp(`\\s${name}=["'][^%"']+["']`).test(tag),
  );
  return hasSize || /\sviewBox=/i.test(tag) ? undefined : 'it has no size and no `viewBox`';
}
