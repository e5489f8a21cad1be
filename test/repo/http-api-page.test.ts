// The reference of the HTTP API has a page for every resource and no other, and each is what the contract gives.
import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { describe, expect, test } from 'vitest';
import { endpoints } from '../../cluster/contract.ts';
import { httpApiFolder, httpApiPages } from '../../scripts/generate/http-api/pages.ts';

const [overview, ...resourcePages] = httpApiPages();

describe('the reference of the HTTP API', () => {
  test('has a page for every resource, and nothing else', () => {
    for (const { path } of resourcePages) expect(dirname(path)).toBe(httpApiFolder);
    expect(readdirSync(httpApiFolder).toSorted()).toEqual(
      resourcePages.map(({ path }) => basename(path)).toSorted(),
    );
  });

  test.each(httpApiPages().map((file) => [basename(file.path), file] as const))(
    '%s is what `npm run reference` writes',
    (_name, { path, text }) => {
      expect(readFileSync(path, 'utf8')).toBe(text);
    },
  );

  test('describes each operation once, and links to it from the overview by an anchor of its own', () => {
    const all = Object.values(endpoints).map(({ method, path }) => `${method} ${path}`);
    const described = resourcePages.flatMap(({ text }) =>
      [...text.matchAll(/^## (.+)$/gm)].map(([, heading]) => heading),
    );
    expect(described.toSorted()).toEqual(all.toSorted());
    const anchors = [
      ...(overview?.text ?? '').matchAll(/^\| \[`[A-Z]+ [^`]+`\]\([^#)]+#([^)]+)\)/gm),
    ].map(([, id]) => id);
    expect(new Set(anchors).size).toBe(all.length);
  });
});
