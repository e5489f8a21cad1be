// `npm test`, `npm run check` and `npm run test:full`. Each ends with a line that begins `N passed, N failed`.
import { choose } from './test/choose.ts';
import { addCounts, type Count, describeCount, isGreen } from './test/count.ts';
import { readOptions } from './test/options.ts';
import { isQuick } from './test/quick.ts';
import { logFolder, runPart } from './test/run-part.ts';
import { buildSite } from './test/site-build.ts';
import { needsSiteBuild, prepareHosts, preparePackage } from './test/suites.ts';

const options = readOptions(process.argv.slice(2));
const isFull = options.size === 'full';
const choices = await choose(options);
const allIds = choices.flatMap(({ ids }) => ids);
console.log(`Testing with seed ${options.seed}; the whole output is in ${logFolder}/`);

const needsHosts = choices.some(
  ({ part, ids }) => part.usesHosts && (isFull || !ids.every((id) => isQuick(part.name, id))),
);
if (needsHosts) await preparePackage();
// The image is built on one core, so the checks run beside it.
const hosts = needsHosts ? prepareHosts() : undefined;

const counts: Count[] = [];
for (const choice of choices) {
  if (choice.part.usesHosts) await hosts;
  // The build uses the core that other parts leave idle. Astro's check cannot run beside it, and the site shows the
  // record that runbooks write. For that reason, the full run builds last.
  const isInTheWay = choice.ids.includes('types of the site') || choice.part.name === 'runbooks';
  if (!isFull && needsSiteBuild(allIds) && !isInTheWay) void buildSite();
  counts.push(await runPart(choice, options));
}

const total = addCounts(counts);
console.log(describeCount(total, listNotes(), options.isStrict));
process.exitCode = isGreen(total, options.isStrict) ? 0 : 1;

function listNotes(): string[] {
  const { size, filters } = options;
  if (total.passed + total.failed + total.leftOut.length === 0) {
    const hint = ` For the exhaustive ones: npm run test:full -- ${filters.join(' ')}`;
    return [`No test matches.${isFull ? '' : hint}`];
  }
  if (size === 'quick' && filters.length === 0)
    return ['More: `npm run check` before a merge, `npm run test:full` before a release.'];
  return [];
}
