import { expect, test } from 'vitest';
import { inlineCode } from '../../../starlight/text/inline-code.ts';

test('text between backticks becomes code, and no text becomes markup', () => {
  expect(inlineCode('Run `a <b> && c` first, <i>then</i> ` wait')).toBe(
    'Run <code>a &lt;b&gt; &amp;&amp; c</code> first, &lt;i&gt;then&lt;/i&gt; ` wait',
  );
});

test('asterisks are emphasis, except in code', () => {
  expect(inlineCode('See *Restore it*, not `ls *a*`')).toBe(
    'See <em>Restore it</em>, not <code>ls *a*</code>',
  );
});
