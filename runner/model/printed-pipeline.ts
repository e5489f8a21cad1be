// A pipeline whose output a step prints or assigns. The shell's parser finds it, and the masker asks whether it fetches a secret.

/** Stands for text that only the run knows. No shell word can contain it. */
export const gap = '\0';

export interface PrintedPipeline {
  /** Each with its words joined, and without their quotes. */
  readonly commands: readonly string[];
  /** The text around its output, as in `echo "using $(…) now"`. Both may have gaps. */
  readonly before: string;
  readonly after: string;
}
