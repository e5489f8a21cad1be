- id: R17
  where: ops/commands/capacity/plan.ts
  how: Disk use has the target of 70 % like the others; I/O wait is a trigger at 30 % and no part of the formula, so the example needs six nodes.
- id: R11
  where: content/operations/capacity-planning/plan-capacity.md
  how: The time is the bytes that move through 30 % of the network's bandwidth, and the network is named.
- id: 1m
  where: ops/commands/capacity/triggers.ts
  how: Four named triggers with a limit each; imbalance is none of them, because more nodes do not cure it.
- id: 1r
  where: cluster/contract/placement.ts
  how: Both names are served, `imbalance` is the one that commands and pages use.
- id: 2a
  where: content/operations/capacity-planning/plan-capacity.md
  step: check-enough
  how: An unset number of nodes ends the step, and the planner refuses a number below 1.
- id: 2j
  where: ops/commands/capacity/plan.ts
  how: Fewer nodes than copies are never enough, and a number of which none may fail for a majority is noted.
- id: 8h
  where: ops/commands/capacity/triggers.ts
  how: Above 70 % plan, above 80 % act, above 90 % it is an emergency; the command and the pages use the same three.
