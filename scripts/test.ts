// `npm test`, `npm run check` and `npm run test:full`. Each ends with a line that begins `N passed, N failed`.
import { addCounts, describeCount, isGreen } from './test/count.ts';
import { runFull } from './test/full/run.ts';
import { runGate } from './test/gate.ts';
import { readOptions } from './test/options.ts';

const options = readOptions(process.argv.slice(2));
const { counts, notes, hasReused } = await (options.size === 'full' ? runFull : runGate)(options);
const total = addCounts(counts);
console.log(describeCount(total, notes, options.isStrict));
process.exitCode = isGreen(total, options.isStrict) && (total.passed > 0 || hasReused) ? 0 : 1;
