// Writes XML 1.0 that is valid for any text. Control characters are escaped as `\x1b`.
import { escapeControls } from '../../model/escape-controls.ts';

/** An element. Text is escaped; attributes with the value undefined are omitted. */
export interface XmlElement {
  readonly name: string;
  readonly attributes?: Readonly<Record<string, string | number | undefined>>;
  readonly children?: readonly XmlElement[];
  /** Text instead of children. */
  readonly text?: string;
}

/** Includes the XML declaration and a final newline. */
export function xmlDocument(root: XmlElement): string {
  return `<?xml version="1.0" encoding="UTF-8"?>\n${xmlElement(root, '')}`;
}

function xmlElement(
  { name, attributes = {}, children = [], text }: XmlElement,
  indent: string,
): string {
  const words = Object.entries(attributes).flatMap(([key, value]) =>
    value === undefined ? [] : [` ${key}="${escapeAttribute(String(value))}"`],
  );
  const open = `${indent}<${name}${words.join('')}`;
  // White space in text may matter, so none is added.
  if (text !== undefined) return `${open}>${escapeText(text)}</${name}>\n`;
  if (children.length === 0) return `${open}/>\n`;
  const inner = children.map((child) => xmlElement(child, `${indent}  `)).join('');
  return `${open}>\n${inner}${indent}</${name}>\n`;
}

function escapeText(text: string): string {
  // Also escapes `>`, because `]]>` is not allowed in text.
  return escapeControls(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}

/** Escapes line breaks and tabs, which a parser would replace by spaces. */
function escapeAttribute(text: string): string {
  return escapeText(text)
    .replaceAll('"', '&quot;')
    .replaceAll('\n', '&#10;')
    .replaceAll('\t', '&#9;');
}
