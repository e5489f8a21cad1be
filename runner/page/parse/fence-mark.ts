// A unified plugin that notes the fence lines of each code block. remark's tree does not tell whether a fence is closed:
// https://github.com/syntax-tree/mdast#code
import type { Processor } from 'unified';

export interface FenceMark {
  readonly line: number;
  readonly column: number;
  readonly endColumn: number;
}

declare module 'mdast' {
  interface CodeData {
    /** The opening fence and the closing one, if any. Absent: indented code. */
    fences?: readonly FenceMark[];
  }
}

export function remarkFenceMarks(this: Processor): undefined {
  const data = this.data();
  data.fromMarkdownExtensions ??= [];
  data.fromMarkdownExtensions.push({
    enter: {
      codeFencedFenceSequence({ start, end }) {
        const code = this.stack.findLast((node) => node.type === 'code');
        if (code === undefined) return;
        const mark = { line: start.line, column: start.column, endColumn: end.column };
        code.data = { fences: [...(code.data?.fences ?? []), mark] };
      },
    },
  });
}
