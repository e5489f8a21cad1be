- id: R19
  where: content/operations/distributed-deployment/single-node-to-distributed.md
  step: write-configuration
  how: Each procedure has its risk, duration, prerequisites and rollback in its front matter, which the format demands, and its failure modes, verification and troubleshooting on the page.
- id: R5
  where: content/operations/distributed-deployment/single-node-to-distributed.md
  step: restart-first
  how: The page says that the node restarts once and what clients see of it; a rehearsal writes meanwhile.
- id: 1c
  where: content/operations/distributed-deployment/single-node-to-distributed.md
  step: start-others
  how: The second and the third node start together, and copies and primaries are spread once, when both are there.
- id: 1d
  where: content/operations/distributed-deployment/single-node-to-distributed.md
  step: compare-baseline
  how: Before, a snapshot is exported and verified, and counts and roots of each space are recorded; after, they are compared. Both ways back are executed.
- id: 1e
  where: content/operations/distributed-deployment/single-node-to-distributed.md
  step: check-hosts
  how: A preflight that only reads checks the hosts, and the health check the node that runs.
- id: 1h
  where: deployments/kubernetes/statefulset.yaml
  how: The manifests exist, in the folder that the page names, and a test compares them with each other and with the program.
- id: 1i
  where: content/operations/distributed-deployment/kubernetes.md
  how: The page waits, with a deadline, until the StatefulSet counts three ready pods.
- id: 1j
  where: content/operations/distributed-deployment/kubernetes.md
  how: engram-ops sends the requests from the operator's pod; the image needs no curl.
- id: 1k
  where: content/operations/distributed-deployment/scale-to-n-nodes.md
  step: gate-health
  how: No number of nodes is written down; the health check requires that every node sees all the others alive.
