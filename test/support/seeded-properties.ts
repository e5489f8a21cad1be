// Property tests draw their examples from the seed of the run, so that a failure can be repeated.
import { configureGlobal } from 'fast-check';
import { firstSeed } from './seeds.ts';

configureGlobal({ seed: firstSeed });
