// Components import the runner's functions from here, because the package compiles only modules of this folder for them.
export { countScreens, findReviewProblem } from '../../runner/index.ts';
