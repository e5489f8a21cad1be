// Types of the completion.
import type { Command } from 'commander';

export interface Candidate {
  /** The complete word, including the part already typed. */
  readonly value: string;
  /** Description, for shells that show one. */
  readonly about?: string;
  /** The word continues, so the shell must not add a space. */
  readonly isOpen?: boolean;
}

export interface Completion {
  /** `files`: the words are paths, which shells quote and display differently. */
  readonly kind: 'words' | 'files';
  readonly candidates: readonly Candidate[];
}

/** The words before the cursor. */
export interface Typed {
  readonly command: Command;
  readonly operands: readonly string[];
  /** Values by the option's long name, including `--`. */
  readonly values: ReadonlyMap<string, string>;
}

/** Folders are always suggested too, because they lead to files. */
export type FileKind = 'markdown' | 'json' | 'any' | 'folder';

export interface SourceCandidate extends Candidate {
  readonly isPath?: boolean;
}

export interface CompletionSources {
  readonly files: (kind: FileKind, current: string) => readonly SourceCandidate[];
  /** By the option's long name. Empty if there are no suggestions. */
  readonly valuesOf: (
    option: string,
    current: string,
    typed: Typed,
  ) => Promise<readonly SourceCandidate[]>;
}
