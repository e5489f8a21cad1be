// Wraps the guide's own messages to the width of the terminal.
import { wrap } from '../screens/wrap.ts';

const widestText = 100;

export function wrapText(text: string, width: number): readonly string[] {
  return wrap([{ text, paint: (same) => same }], { width: Math.min(width, widestText) });
}
