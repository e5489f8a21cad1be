// What `npm start` executes: the six core procedures and one incident. The tests run them on each kind of host.
export const firstScenarios = [
  'planned/cluster-deployed',
  'planned/node-added',
  'planned/node-removed',
  'planned/partition-healed',
  'planned/mistake-undone',
  'upgrades/whole-upgrade',
  'drain/forgotten',
].map((scenario) => `content/_scenarios/${scenario}.md`);
