// `npm run bench [NAME…]`: measures the figures in the documentation. Each benchmark prints its own table. Compared
// programs run alternately within one call, so ratios and minima are more reliable than single times.
import { benchClusterGrowth } from './bench/cluster-growth.ts';
import { benchClusterIdle } from './bench/cluster-idle.ts';
import { benchClusterLoad } from './bench/cluster-load.ts';
import { benchClusterOverload } from './bench/cluster-overload.ts';
import { benchClusterRecovery } from './bench/cluster-recovery.ts';
import { benchClusterStart } from './bench/cluster-start.ts';
import { benchDoctor } from './bench/doctor.ts';
import { benchFailover } from './bench/failover.ts';
import { benchRunnerScale } from './bench/runner-scale.ts';
import { benchRunnerStart } from './bench/runner-start.ts';
import { benchRunnerSteps } from './bench/runner-steps.ts';

const benchmarks: Readonly<Record<string, () => Promise<void>>> = {
  'runner-start': benchRunnerStart,
  'runner-steps': benchRunnerSteps,
  'runner-scale': benchRunnerScale,
  'cluster-start': benchClusterStart,
  'cluster-growth': benchClusterGrowth,
  'cluster-idle': benchClusterIdle,
  'cluster-load': benchClusterLoad,
  'cluster-overload': benchClusterOverload,
  'cluster-recovery': benchClusterRecovery,
  doctor: benchDoctor,
  failover: benchFailover,
};

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(benchmarks);
for (const name of names) {
  const run = benchmarks[name];
  if (run === undefined) {
    console.error(`Unknown benchmark \`${name}\`, expected ${Object.keys(benchmarks).join(', ')}`);
    process.exit(2);
  }
  console.log(`\n${name}`);
  await run();
}
