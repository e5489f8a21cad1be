// For mutation testing: every mutant meets the same few examples, so that the score is repeatable and quick.
import { configureGlobal } from 'fast-check';

configureGlobal({ seed: 1, numRuns: 5, endOnFailure: true });
