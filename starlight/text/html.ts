// Escapes text for HTML.

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Safe between tags and in quoted attributes. */
export function escapeHtml(text: string): string {
  return text.replaceAll(/[&<>"']/g, (character) => entities[character] ?? character);
}

/** A name in camel case that a narrow column may break between its words. */
export function breakableName(name: string): string {
  return escapeHtml(name).replaceAll(/(?<=[a-z])(?=[A-Z])/g, '<wbr>');
}
