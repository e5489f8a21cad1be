// The steps after the build see the tags of a page as a browser does, which parse5 stands for.
import { array, assert, constantFrom, property, tuple } from 'fast-check';
import { expect, test } from 'vitest';
import {
  applyEdits,
  findAttribute,
  listTags,
  sliceElement,
} from '../../starlight/postbuild/tags.ts';
import { elementsOf, parseHtml } from './support/html.ts';

const attributes = array(
  constantFrom(
    ...['style="a:1"', 'style=\'b:"2"\'', 'style=c:3', 'STYLE = "d:&quot;4&#x27;"', 'style'],
    ...['title="1 > 0"', 'title=" style=\'no\'"', "title='<script>'", 'data-style="no"', 'hidden'],
    ...['title=a=b', 'title=""', 'style="e:\r\n5&copy=6"'],
  ),
  { maxLength: 3 },
).map((each) => each.map((one) => ` ${one}`).join(''));

const parts = tuple(
  attributes,
  constantFrom(
    ...['<div@>1 < 2 > 0</div>', '<SPAN@>style="no"</SPAN>', '<img@>', '<br@ />'],
    ...['<!-- <div@> -->', '<!-->', '<template><i@></i></template>', '<textarea@><b></textarea>'],
    ...['<script@>a<b && "<div style=no>"\r\n</script>', '<style@>a>b{content:"&gt;"}</STYLE >'],
    ...['<svg@><title/><style>a&gt;b{}</style><g@ /></svg>', '<svg@ />'],
  ),
).map(([given, part]) => part.replaceAll('@', given));

test('any page has the elements, style attributes and inline code that a parser finds', async () => {
  const hasCode = (name: string): boolean => name === 'script' || name === 'style';
  await assert(
    property(array(parts, { maxLength: 8 }), (body) => {
      const html = `<!doctype html><html><head></head><body>${body.join('')}</body></html>`;
      const parsed = elementsOf(parseHtml(html)).map(
        ({ tagName, properties, children: [first] }) => [
          tagName,
          properties['style'],
          hasCode(tagName) && first?.type === 'text' && first.value,
        ],
      );
      const found = listTags(html)
        .filter(({ name }) => !name.startsWith('/'))
        .map((tag) => [
          tag.name,
          findAttribute(tag, 'style')?.value,
          hasCode(tag.name) && tag.text,
        ]);
      expect(found).toEqual(parsed);
    }),
    { numRuns: 500 },
  );
});

test('an element ends with its own end tag, and not with that of one inside it', () => {
  const tags = listTags('<div><div></div><br></div><div></div>');
  expect(sliceElement(tags, 0).map(({ name }) => name)).toEqual([
    'div',
    'div',
    '/div',
    'br',
    '/div',
  ]);
  expect(sliceElement(tags, 3).map(({ name }) => name)).toEqual(['br']);
});

test('an edit of an attribute keeps all other bytes', () => {
  const html = "<p title='id=1' id=a>&#x3C;</p><B ID='b'>";
  const edits = listTags(html)
    .flatMap((tag) => findAttribute(tag, 'id') ?? [])
    .map((id) => ({ ...id, text: `id="x-${id.value}"` }));
  expect(applyEdits(html, edits)).toBe(`<p title='id=1' id="x-a">&#x3C;</p><B id="x-b">`);
});
