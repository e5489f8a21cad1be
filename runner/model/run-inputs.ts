// What a test run has depended on besides the steps of its pages. Each value is a digest.

/** The inputs that are the same for everybody who has the project. */
export const projectInputs = [
  /** The version of the runner. */
  'runner',
  'config',
  /** The programs in `path`, the declared files, and those of fixtures, scenarios and labs. */
  'files',
  'fixture',
  'scenario',
  /** The parameters, the time limit and the Teardown of the page. */
  'frame',
  /** The parameters of the other pages that the run has reached. */
  'linked',
] as const;

export type ProjectInput = (typeof projectInputs)[number];

/** Stands for the digest of a secret, which would let a reader of the record test guesses of it. */
export const secretInput = 'secret';
