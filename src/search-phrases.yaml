# What someone who needs a page might type into the search, separated by semicolons. Indexed, never shown.
# Written by a language model from the pages, not collected from users. Do not add the queries of the tests.
/operations/capacity-planning/plan-capacity/: >-
  will we survive Black Friday; can we handle double the traffic; how much headroom is left; forecast growth for next
  year; budget for more servers; monthly bill; what will it cost; are we overprovisioned; is three nodes enough;
  quarterly capacity review; how busy is each node; expecting 10x users; calculate node count; can the rest carry the
  load; cloud spend; when do we run out of capacity; onboarding a big customer; prepare for peak season; estimate
  rebalance duration; how many servers to buy; projected usage; rightsizing; price of machines; traffic will triple next
  quarter; finance wants a cost forecast; do we have enough capacity for the launch; how many machines for twice the
  load
/operations/capacity-planning/sizing-and-triggers/: >-
  what instance type; how many cores; how big should the disks be; machine specs; RAM per node; at what utilization
  should we scale; rule of thumb for sizing; storage overhead of replication; bytes per embedding; is it time to scale
  out; bigger machines or more machines; vertical or horizontal; scaling triggers; CPU above 70 percent; network
  bandwidth needed; IOPS needed; disk per million memories; signs that we have outgrown it; cross-zone traffic; sizing
  formula; memory footprint; autoscaling threshold; VM size; what hardware should we order; how do I know when we need
  more nodes; how large should each server be; recommended CPU and RAM
/operations/cluster-management/add-a-node/: >-
  add a fourth node; one more server; bring a new box in; join a new machine; attach an extra host; add a member; add
  one pod; need more capacity; spin up another instance; enroll a node; register a new peer; from 3 to 4 nodes; onboard
  a server; put the spare to work; increase StatefulSet replicas by one; node add; just racked a new machine; introduce
  an additional node; extend by one host; add a node while live; 4th server; adding a node was interrupted; got a new
  server and want it in the cluster; put another machine in; need one extra node; hook up an additional box
/operations/cluster-management/change-an-address/: >-
  re-IP a server; host got a different IP; VM came back with a new IP; moved to another VLAN; still advertises the old
  IP; peers dial the old address; change advertise address; network renumbering; elastic IP changed; move a server to
  another rack; update the A record; new CIDR range; migrate to another VPC; change the hostname; EADDRNOTAVAIL; cannot
  assign requested address; static IP reassigned; readdress a node; private IP differs after stop and start; change the
  bind address; DNS name changed; server has a new IP after the move; DHCP handed out another address; we are changing
  subnets; node unreachable since its IP changed
/operations/cluster-management/crash-loop/: >-
  CrashLoopBackOff; OOMKilled; back-off restarting failed container; start request repeated too quickly;
  start-limit-hit; main process exited, code=exited, status=1/FAILURE; activating (auto-restart); address already in
  use; too many open files; JavaScript heap out of memory; dies right after starting; goes up and down; keeps falling
  over; restart count climbing; restarts every few seconds; exits immediately; will not stay up; boot loop;
  crashlooping; TOML parse error; typo in the config file; won't start after a config edit; SIGKILL; SIGSEGV
  segmentation fault; SIGABRT; status=203/EXEC; exec format error; cannot allocate memory; memory leak; process keeps
  getting killed; failed to bind port; corrupt WAL on startup; liveness probe kills the container; ulimit nofile;
  systemd keeps respawning it; failed with result exit-code; dmesg killed process; error while loading shared libraries;
  pod keeps dying; panic with a stack trace; keeps bouncing; watchdog timeout; service comes up then dies again; process
  crashes over and over; kernel keeps killing it for using too much memory; container restarts constantly; refuses to
  start, bad config; something else is listening on the port; uptime keeps resetting; ran out of file descriptors;
  failed to start engram.service; eats all the RAM and gets killed
/operations/cluster-management/end-a-drain/: >-
  forgot to undrain; stuck in draining; draining true; node gets no traffic; up but doing nothing; take it out of
  maintenance mode; left cordoned; re-enable a node; back into the pool; zero primaries on one node; colleague left it
  drained; drained since yesterday; maintenance is finished; cancel a drain; healthy node serves nothing; reactivate
  after patching; exit maintenance; drained too long; let it take traffic again; unpause a node; leads no spaces; clear
  the drain flag; node was never put back after maintenance; still marked as draining; why is this node not taking any
  load; undo a drain
/operations/cluster-management/forget-a-node/: >-
  dead node still listed; zombie member; phantom node in status; force remove a member; evict a dead peer; terminated
  instance still shows up; purge from membership; old server still counts toward quorum; deregister a host; kick out a
  dead node; gone forever with no replacement; clean up the member list; still alerts for a deleted VM; cannot
  decommission because it is dead; drop an unreachable member permanently; leftover entry; scrapped machine; node no
  longer exists; orphaned member; get rid of a dead node; not replacing it; tombstone a node; server we threw away still
  appears as dead; delete a dead host from the list; it is never coming back; stop counting the dead member
/operations/cluster-management/majority-lost/: >-
  only one node left; 2 of 3 dead; three of five down; most servers are offline; all nodes down; lost two nodes at once;
  half the cluster is gone; is_majority false everywhere; nobody can write; cold start after a blackout; whole rack lost
  power; availability zone down; last survivor; force quorum; not enough voters; regain quorum; no consensus; everything
  is dead; second node died too; all pods are down; multiple hosts failed; quorum not reached; bring everything back
  after a power cut; both other nodes are gone; writes refused on every node; datacenter went dark; two servers died and
  nothing can be written; more than half of the machines are gone; just one node is still alive; lost most of our nodes;
  whole cluster is off after a power failure; writes stopped after a second failure
/operations/cluster-management/remove-a-node/: >-
  decom a server; downsize from five to three; take a healthy node out permanently; give back a machine; too many nodes;
  evacuate a host; move data off a node; leave the cluster gracefully; reduce StatefulSet replicas; hardware end of
  life; save money with fewer servers; no longer need this box; drain and remove; cancel a decommission; get rid of a
  running node; sunset a host; detach a live member; lease is ending; remove a pod; phase out old hardware; downscale;
  offboard a server; pull a node out safely; permanently shut down a working server; we want to run fewer machines; go
  from 5 nodes down to 4; retire an old box without losing data
/operations/cluster-management/renew-certificates/: >-
  cert runs out next week; certificate verify failed; signed by unknown authority; unable to get local issuer
  certificate; self-signed certificate in chain; CERT_HAS_EXPIRED; ERR_CERT_DATE_INVALID; curl (60) SSL certificate
  problem; hostname does not match SAN; reissue certs; check the expiry date; notAfter; sign a CSR; new PEM files;
  browser says connection is not private; PKIX path building failed; bad certificate; private key does not match
  certificate; untrusted CA; mTLS broken; cert rotation; days left on the cert; ERR_TLS_CERT_ALTNAME_INVALID; SSL
  warning; cert lapsed; SSL cert is about to expire; clients reject the server certificate; install new certs on the
  nodes; HTTPS stopped working today
/operations/cluster-management/replace-a-failed-node/: >-
  swap a dead server for a new one; motherboard fried; SSD failed; NVMe is dead; RAID array lost; EC2 instance
  terminated; VM was deleted; rebuild a node from scratch; replacement hardware arrived; box is toast; beyond repair;
  SMART errors; bad sectors; Input/output error; EIO; data directory wiped; reimage a host; RMA; substitute a spare;
  machine burned; bricked server; spot instance reclaimed; reprovision a lost node; node lost all its data;
  unrecoverable drive; host destroyed, need a new one; hard drive died and the data is gone; cloud provider killed our
  instance; swap out broken hardware; put a fresh machine in place of the dead one
/operations/cluster-management/replace-an-api-key/: >-
  token pushed to GitHub; key pasted in Slack; compromised bearer token; issue new client credentials; invalidate a key;
  API key expired; offboard a contractor; cut off someone's access; regenerate an access token; roll the admin key;
  laptop stolen; secret scanner found a token; change an application's password; disable an old key; api_keys.json; key
  in a public repo; customer needs a new key; creds leaked; ex-colleague still has access; someone posted our token
  publicly; developer quit and still has a key; change the key that an app uses; kill a leaked token
/operations/cluster-management/replace-the-cluster-secret/: >-
  rotate the gossip key; change the inter-node password; pre-shared key; PSK rotation; node-to-node authentication;
  shared secret compromised; rekey the nodes; new HMAC signing key; join token leaked; cluster-secret file exposed;
  internal auth secret; peer secret; roll the secret without downtime; yearly secret rotation; accept both old and new
  secret; secret committed to git; membership key; keyring; secret rotation half done; generate a new secret; internode
  encryption; change the secret that nodes use to talk to each other; the nodes' shared key got out; attacker has the
  gossip secret; swap the cluster password
/operations/cluster-management/restart-pods/: >-
  bounce the pods; rollout restart does nothing; ConfigMap change not picked up; recycle pods one by one; roll the
  StatefulSet; pods still use old config; reload a Kubernetes secret; k8s rolling restart; OnDelete update strategy;
  delete pods safely; apply a kustomize change; change pod environment variables; new resource limits for pods; recreate
  pods; kubectl apply had no effect; redeploy pods; cycle containers; kick the pods; restart sts; change a setting on
  k8s; kubectl delete pod; changed the ConfigMap but nothing happened; restart everything on Kubernetes safely; make
  pods pick up the new secret; restart pods in order
/operations/cluster-management/space-without-quorum/: >-
  one customer is down, others fine; only some tenants get errors; leaderless shard; shard unavailable; one space is
  read-only; writes fail for one space; partial outage; a subset of data is unreachable; two of three copies offline;
  not enough replicas for a space; namespace refuses writes; no primary; 503 for certain spaces; a single collection is
  offline; unassigned shards; space lost its majority; some keys work, others fail; one space cannot elect a leader;
  insufficient copies; few spaces unwritable; tenant lost quorum; just one tenant can't write; some spaces work and some
  don't; a few shards have no leader; part of the data is unavailable; only certain customers are affected
/operations/cluster-management/unplanned-node-failure/: >-
  a box died; server fell over; cannot ping a host; ssh times out; connection refused; inactive (dead); service stopped;
  process is gone; member marked suspect; node dropped out; lost a node; one of three is down; pod Pending;
  FailedScheduling; ImagePullBackOff; ErrImagePull; node NotReady; pod evicted; pod stuck Terminating;
  ContainerCreating; FailedMount; volume node affinity conflict; read-only file system; EROFS; permission denied on the
  data directory; EACCES; unit not found; volume not mounted; hypervisor failure; VM powered off; host went dark; did
  not come back after reboot; primary died; machine locked up; daemon not running; insufficient cpu, 0/3 nodes are
  available; readiness probe failed; unexpected reboot; instance vanished overnight; destination host unreachable; node
  is red; one server stopped responding; a machine went offline in the night; can't reach one of the hosts; one node
  shows as dead; pod won't schedule; filesystem remounted read-only; the leader went away; server hangs and ssh is dead;
  failed to pull image; one box is down, the rest are fine
/operations/distributed-backup-restore/point-in-time-recovery/: >-
  someone deleted production data; get the data back; rewind to an hour ago; script wiped records; bad migration mangled
  data; fat-fingered a delete; undelete; overwritten by mistake; go back to before the incident; replay archived WAL;
  restore last night's snapshot; recover to a timestamp; nuked a space; oops, deleted everything; time travel; app wrote
  garbage; rm -rf on all nodes; all disks lost; load a backup into production; revert data to this morning; customer's
  memories erased; mass deletion; truncated the wrong tenant; full restore; roll back a bad import; restore prod;
  accidentally wiped a customer's data; need the state from two hours ago; a buggy job overwrote good records; bring
  back deleted memories; ran a delete against prod
/operations/distributed-backup-restore/restore-drill/: >-
  practice a recovery; DR test; prove that we can restore; how long does a restore take; auditor wants restore evidence;
  game day; fire drill; restore without touching production; trial restore; scratch cluster from a backup; clone prod
  into a sandbox; monthly restore check; can we trust our backups; dry run of disaster recovery; measure recovery time;
  never tried the backups; restore side by side; validate backups; throwaway copy; simulate a disaster; would the backup
  actually work; recovery rehearsal; make sure the backups can be restored; try a restore somewhere safe; compliance
  asks for a recovery test; practice restoring
/operations/distributed-backup-restore/schedule-and-retention/: >-
  automate backups; set up daily snapshots; retention policy; keep 30 days; prune old exports; how often to back up;
  recurring backups; crontab entry; backup rotation; change the backup time; backups pile up; expire snapshots;
  keep-last; continuous WAL archiving; periodic snapshots; how many backups to keep; backup frequency; clean up the
  backup bucket; weekly and monthly backups; backup user; lifecycle rules; configure regular backups; backup strategy;
  back up every night; run backups automatically every day; old backups use too much storage; keep backups for 90 days;
  set up a backup job
/operations/distributed-backup-restore/snapshot-and-export/: >-
  one-off backup; ad hoc snapshot; on-demand backup; quick backup before a risky change; upload a backup to S3; export
  to a bucket; save everything right now; copy a snapshot to NFS; create a snapshot; how to back up; download a dump;
  consistent copy of all data; trigger a backup by hand; safety copy; snapshot before an upgrade; object storage; list
  snapshots; checksum of an export; make a checkpoint; hot backup; get data off the nodes; full backup; grab a dump;
  need a backup before I touch anything; take a snapshot right away; send a copy to external storage; export all the
  data
/operations/distributed-backup-restore/snapshot-stale/: >-
  no recent backup; backups stopped; last backup was days ago; nightly job failed; backup overdue; timer did not fire;
  missed backup; there are no snapshots; older than 26 hours; backup CronJob failing; backup alert; backups silently
  broken; nothing new in the bucket; no backup since Tuesday; snapshot age; latest snapshot is outdated; cron skipped
  the backup; engram-backup.service failed; backups not running; last successful backup; never backed up; backup is
  late; yesterday's snapshot isn't there; haven't had a backup in two days; newest backup is from last week; why didn't
  the backup happen; scheduled snapshots quit working
/operations/distributed-deployment/fresh-three-node-cluster/: >-
  set up from scratch; greenfield deployment; stand up a new environment; three blank VMs; initial deployment; first
  time setup; brand new cluster; form a cluster; bare metal deployment; cluster init; build a 3 node cluster; spin up
  staging; day one; cluster not initialized; initial seed configuration; expected_nodes; clean install on three servers;
  minimal HA setup; start from zero; deployment tutorial; bring up empty machines; build a new cluster on three servers;
  deploy for the first time; have three empty hosts; how to set up a cluster
/operations/distributed-deployment/install-on-a-host/: >-
  apt install; deb package; unpack the tarball; put the binary on a server; prepare a machine; provision a host; OS
  prerequisites; supported Linux distributions; create the service user; preflight check; installation directory;
  /opt/engram; install the daemon; uninstall; get the software onto a box; unit file; host preparation; download the
  release; RHEL or rpm; dependencies; prep a new VM; installation steps; install the software on a fresh Debian box; get
  a server ready to be a node; where do the binaries go; set up the systemd service
/operations/distributed-deployment/kubernetes/: >-
  Helm chart; install on EKS; GKE; AKS; OpenShift; k3s; kustomize manifests; YAML for k8s; storage class; headless
  service; run in containers; build the image; pod anti-affinity; PDB; create a namespace; volumeClaimTemplates; first
  deployment on kube; minikube or kind; Kubernetes operator; expose through a service or ingress; Argo CD; set up a
  StatefulSet; run it on k8s; is there a chart or manifest; install into our Kubernetes; deploy with kubectl
/operations/distributed-deployment/operator-host/: >-
  engram-ops: command not found; set up my laptop; new team member onboarding; admin machine; jumpbox; management
  server; where do I run the commands; sudo asks for a password; get SSH keys onto the nodes; configure the CLI;
  known_hosts; remote host identification has changed; tools for on-call; CLUSTER_NODES not set; macOS; control node;
  need an account on the servers; not in the sudoers file; point the CLI at the cluster; ops box; admin tooling; first
  day, need access; create the CA; install the admin tools on my machine; new colleague needs to run runbooks; can't log
  in to the nodes with my key; set up a bastion
/operations/distributed-deployment/scale-to-n-nodes/: >-
  add two more nodes; double the cluster; three to five; five to seven; add a bunch of servers; add multiple hosts; make
  the cluster bigger; survive two failures; odd or even number; large expansion; batch of new machines; grow the fleet;
  scale horizontally; 3 to 6 nodes; ten nodes; many new members at once; enlarge the cluster; a couple more boxes; bulk
  add nodes; five-node cluster; expand to seven servers; add three machines in one go; need a lot more nodes; take the
  cluster from 3 to 9; double the node count
/operations/distributed-deployment/single-node-to-distributed/: >-
  we only have one server; make a standalone instance redundant; from 1 to 3 nodes; single point of failure; go HA; turn
  on replication; outgrew one box; keep existing data when clustering; solo node; switch to distributed mode; promote a
  prototype to a cluster; add redundancy; non-clustered install; migrate a single instance; lone server needs failover;
  make it fault tolerant; SPOF; back to standalone; one machine to many; cluster an existing install; running on one box
  and want redundancy; turn our only node into three; move from standalone without losing data; make one server highly
  available; replicate a single server; dev instance became production
/operations/distributed-troubleshooting/clock-skew/: >-
  time is off; servers disagree about the time; system clock synchronized: no; ntpd stopped; chronyd not syncing;
  systemd-timesyncd; date is wrong; clock jumped; minutes ahead; time went backwards; log timestamps do not line up; VM
  time drifted after resume; leap second; timezone; hwclock; clocks out of sync; clock runs fast or slow; token used
  before issued; keys expire early; RequestTimeTooSkewed; NodeClockNotSynchronising; time server unreachable; time
  difference between hosts; future-dated records; one server's time is five minutes off; hosts show different times; NTP
  isn't working; timestamps look wrong
/operations/distributed-troubleshooting/copies-do-not-converge/: >-
  replicas disagree; same query gives different results; record counts differ between nodes; hash mismatch; bit rot;
  silent corruption; converged false; divergence_count; force a full sync; data drift; record exists on one node but not
  another; answer depends on the node; never becomes consistent; root hashes differ; read repair; resync replicas;
  copies don't match; consistency check failed; flipped bit; digest differs; inconsistent reads; scrub the data; replica
  has wrong content; gossip divergence; two nodes return different values for the same key; data isn't the same on all
  replicas; checksums differ between copies; nodes disagree about the contents; replicas drifted apart
/operations/distributed-troubleshooting/decision-trees/: >-
  triage; got paged, now what; users complain but no alert; where do I begin; flowchart; first steps in an incident;
  it's broken; nothing works; acting weird; is it healthy; what to check first; prod is on fire; narrow down the
  problem; which runbook do I need; general debugging; not sure what is going on; something feels off; vague complaints;
  data seems missing; resource exhaustion; troubleshooting guide; start here; quick sanity check; just woke up and don't
  know where to look; something is broken, help; users say it doesn't work; check the overall health; how to debug this;
  decision tree; troubleshooting flowchart
/operations/distributed-troubleshooting/disk-full/: >-
  df shows 100%; disk at 95 percent; running out of room; /var is full; PVC full; expand a PVC; DiskPressure; what is
  eating the disk; WAL keeps growing; logs filled the drive; reclaim storage; what can I safely delete; resize the
  filesystem; disk quota exceeded; df and du disagree; deleted file still open; data directory is huge; partition full;
  KubePersistentVolumeFillingUp; NodeFilesystemAlmostOutOfSpace; will fill in four hours; core dumps take space; zero
  bytes free; errno 28; clean up the disk; out of inodes; bigger EBS volume; snapshots hog the disk; ephemeral storage;
  high watermark; drive is nearly full; no room left on the data volume; storage keeps filling; can't write, out of
  space; only 2 GB free; disk space alert
/operations/distributed-troubleshooting/escalation/: >-
  I can't fix this; need a human; page the developers; call the vendor; open a support ticket; should I wake my manager;
  is this a SEV2; declare an incident; second level; who owns this; emergency contacts; collect evidence for
  engineering; out of my depth; how serious is it; shift handoff; postmortem; whom to notify; incident priority; support
  bundle; bring in a senior; war room; response time for P2; need more people; tell stakeholders; file a bug report; who
  can help me at 3am; this is beyond me; when should I involve the dev team; phone number of the next level; how bad
  does it have to be to page someone
/operations/distributed-troubleshooting/fix-a-finding/: >-
  run doctor; doctor reported a problem; what does this finding mean; doctor says FAIL; remedy for a code; doctor
  warning; automatic diagnosis command; engram-ops doctor; table of fixes; doctor flagged something; API keys differ
  between nodes; key works on only one node; self-check failed; doctor complains; next step after
  doctor; remediate findings; diagnostic tool result; doctor printed a code; doctor found something, now what; how to
  fix what doctor says; understand doctor results; doctor shows red; doctor exit code 1; act on a finding
/operations/distributed-troubleshooting/index-of-issues/: >-
  known issues; common problems; symptom index; error catalog; FAQ; look up an error string; strange log message;
  meaning of a message; cheat sheet; table of symptoms; unfamiliar warning; which page for this error; all failure
  modes; decode a response; frequent errors; torn-tail-truncated; list of problems; search by error text; never seen
  this error before; list of known symptoms; find a runbook by message; overview of typical issues; explain this log
  line; weird error; error lookup table; top 5 issues; most common issues; common problems
/operations/distributed-troubleshooting/node-cannot-join/: >-
  new server doesn't show up; cluster of one; no peers found; discovery fails; seed unreachable; stuck joining; join
  timed out; join rejected; identity-refused; impostor-refused; cloned VM has the same id; others ignore the node;
  running but not a member; name or service not known; getaddrinfo ENOTFOUND; could not resolve host; NXDOMAIN; DNS
  lookup fails; wrong /etc/hosts entry; wrong cluster secret; datagram-not-sealed; lonely node; gossip handshake fails;
  temporary failure in name resolution; added a node but it never appears; formed its own cluster; cluster id mismatch;
  invisible to its peers; waiting for seeds; can't get back in; new node is running but the others don't see it; node
  thinks it is alone; restarted server won't come back into the cluster; can't find its peers; hostname doesn't resolve;
  fails to connect to the seeds
/operations/distributed-troubleshooting/node-cannot-start/: >-
  Unit engram.service is masked; Unit engram.service not found; EROFS; disk was remounted read-only; disks were swapped;
  data of another node; unit file is gone; configuration was copied from another host
/operations/distributed-troubleshooting/rebalance-stuck/: >-
  shard migration frozen; moves make no progress; stuck at 99 percent; decommission never finishes; new node stays
  empty; one node holds most of the data; lopsided distribution; data skew; imbalance; retry failed moves; speed up the
  rebalance; transfer takes forever; resharding hangs; in_progress for hours; redistribute spaces; rebalance bandwidth
  throttle; pending moves; streaming stalled; primaries not spread evenly; relocation failed; balancer does nothing;
  hotspot; data not moving to the new node; data has been moving for hours; one server has far more shards than the
  others; rebalance progress isn't changing; load is not evenly spread; migration never completes
/operations/distributed-troubleshooting/replication-lag/: >-
  replica is minutes behind; can't read my own writes; writes show up late; outdated results; follower can't keep up;
  lag_seconds rising; replication backlog; standby trailing; sync delay; replication queue growing; read after write
  returns the old value; updates take a while to appear; slave lag; catch-up is slow; replication batch size; seconds
  behind master; slow propagation; users see stale data; replication stalled; create missing copies; repl lag; apply
  delay; out-of-date copy; just saved but not visible; secondary is way behind the leader; wrote something and can't see
  it yet; replicas take ages to get new writes; lag keeps growing; getting old values back
/operations/distributed-troubleshooting/nobody-answers/: >-
  other team is not responding; owner unreachable; no one picks up; may I stop their job; pause a foreign service;
  somebody made the nodes read-only
/operations/distributed-troubleshooting/unknown-cause/: >-
  tried everything; runbook didn't work; still broken after the fix; doctor finds nothing; nothing matches; out of
  ideas; mystery failure; did someone touch the hosts; recent changes; broke after an Ansible run; Puppet changed
  something; cannot find the root cause; alert keeps firing; compare a good and a bad host; bisect changes; no obvious
  reason; unexplained behavior; last resort; undo the last change; stumped; was fine last week; no runbook for this;
  checks are green but it still fails; no clue why; broke after unattended upgrades; followed the steps and it is still
  failing; none of the runbooks fit; can't figure out why; what was modified on this server; stopped working and nobody
  changed anything
/operations/monitoring/availability-slo-breach/: >-
  burning through the budget; fast burn; slow burn; SLO violated; SLA breach; below three nines; uptime dropped;
  synthetic check failing; probe_success 0; customers cannot connect; API unreachable; site is down; load balancer marks
  backends unhealthy; no healthy upstream; budget exhausted; node up but not serving; intermittent downtime;
  availability dip; canary fails; missing our uptime target; external monitor is red; endpoint not answering;
  availability under 99.9; clients can't reach the service; error budget is almost gone; uptime check keeps failing; we
  are about to miss the SLO; service unreachable for customers; availability is dropping
/operations/monitoring/consolidation-stale/: >-
  no new patterns; patterns are outdated; memories not turned into patterns; consolidation overdue; last run was hours
  ago; background worker hung; consolidator idle; consolidation interval; pattern extraction stopped; periodic task not
  firing; consolidation backlog; patterns not updating; trigger consolidation; stopped learning; semantic memory is
  late; dream cycle; housekeeping stalled; summaries not generated; scheduler wedged; consolidation lag; episodes pile
  up unprocessed; hasn't consolidated since yesterday; new patterns stopped appearing; background processing is not
  happening; consolidation job hangs
/operations/monitoring/dashboards/: >-
  import dashboard JSON; what does this panel show; where are the charts; visualize metrics; set up Grafana; add a data
  source; cluster overview; provision dashboards; local monitoring stack; kube-prometheus-stack; wallboard; which graph
  to look at; web UI for health; set up Prometheus; observability setup; on-call board; plot throughput; annotations on
  graphs; monitoring demo; ship logs with Alloy; see metrics at a glance; load the dashboards into Grafana; is there a
  dashboard; explain the graphs; how to read the panels
/operations/monitoring/error-rate-high/: >-
  lots of 500s; 502 Bad Gateway; 503 Service Unavailable; API throwing errors; success rate dropped; elevated failures;
  some calls fail at random; error ratio above threshold; clients get server errors; intermittent errors; 5xx going up;
  ten percent of requests fail; flaky responses; stores are erroring; connection reset by peer; ECONNRESET; socket hang
  up; Sentry is blowing up; errors through the roof; failed operations; recalls return errors; error graph climbing;
  every other request fails; failure percentage; upstream errors; app gets 500 back; a lot of calls are failing; errors
  jumped in the last ten minutes; customers see server errors; API keeps returning 503; tons of failed requests
/operations/monitoring/high-latency/: >-
  everything is slow; takes forever; laggy API; 504 Gateway Timeout; context deadline exceeded; ETIMEDOUT; p95 is up;
  tail latency; response times doubled; crawling; searches take seconds; CPU pegged; load average high; CPU throttling;
  steal time; swapping; GC pauses; one node slower than the rest; disk I/O saturated; degraded performance; users
  complain about slowness; upstream timed out; read timed out; throughput dropped; perf regression; high await in
  iostat; straggler; latency SLO; writes take ages; find the bottleneck; app keeps spinning; latency through the roof;
  queries are much slower than usual; requests take several seconds; clients keep timing out; CPU is maxed out; database
  feels slow; long waits for a response; slow as molasses
/operations/monitoring/log-queries/: >-
  what happened last night; who deleted it; who drained the node; audit log; filter by request id; show errors from all
  nodes; kubectl logs; log format; parse JSON logs with jq; timeline of events; when did the leader change; log level;
  debug output; follow logs live; log location; /var/log; trace a request; logs of the last hour; who ran that command;
  forensics; history of membership; find warnings; access log; log fields; show me the logs of a node; find out who made
  this change; search logs for an error; see what happened at 2am
/operations/monitoring/monitoring-fails/: >-
  Grafana shows No data; empty graphs; blank panels; gaps in metrics; TargetDown; up == 0; scrape failed; alert never
  fired; we didn't get paged; pager is suspiciously quiet; flying blind; dashboards flatlined; DatasourceNoData;
  datasource error; Prometheus won't start; rule evaluation failed; notifications failing; Opsgenie gets nothing; alert
  emails stopped; deadman snitch; absent metrics; node_exporter not running; /metrics not scraped; outage went
  unnoticed; Slack webhook returns 404; alerting broken; metrics stopped updating; telemetry lost; dashboard shows N/A;
  node was down and no alert came; graphs are all blank; Prometheus can't scrape the nodes; not receiving pages;
  Alertmanager isn't sending anything; Grafana stopped showing metrics
/operations/production-validation/check-the-runbooks/: >-
  do these pages work on our cluster; try all runbooks without changing anything; does the on-call account have the
  permissions for the runbooks
/operations/monitoring/post-diagnoses/: >-
  Slack bot; ChatOps; send findings to a channel; Teams integration; Mattermost; Discord; enrich alerts; auto triage;
  run a runbook when an alert fires; set up the webhook; doctor output in chat; attach diagnostics to notifications;
  install the receiver; port 9097; bot replies to alerts; hook Alertmanager to runbooks; post results automatically;
  incident channel message; Slack integration; get the diagnosis into Slack; have a bot investigate alerts; post the
  cause in our chat; diagnose alerts automatically; notify the team channel with findings; chat webhook
/operations/monitoring/shed-an-overload/: >-
  one client hogs everything; DDoS; thundering herd; runaway script; abusive tenant; top talkers; who sends all this
  traffic; cap requests per second; QPS surge; getting slammed; swamped with requests; block a misbehaving app; per-key
  quota; backfill is killing us; bot spamming the API; server overloaded; queue full; too much traffic; slow down a
  customer; too many connections; drowning in writes; stampede; greedy consumer starves others; sudden burst; RPS
  exploded; crawler; admission control; rogue job pounding the database; one customer is flooding us; limit how much a
  client can send; an import is taking the cluster down; more requests than we can handle; which app causes the load;
  clients retry like crazy
/operations/monitoring/slis-and-slos/: >-
  how many nines; allowed downtime per month; how is availability calculated; definition of burn rate; what do we
  guarantee; recording rules; reliability targets; what counts as an error; latency objective; 99.9 percent; service
  level indicators; error budget policy; why these alert thresholds; multiwindow alerts; uptime report; golden signals;
  KPIs; commitments to customers; how much budget do we have; query for p99; what is our target; acceptable latency;
  what uptime do we promise; how much downtime is allowed; how are the SLOs defined; explain the error budget
/operations/partition-handling/automatic-recovery/: >-
  link restored, what now; switch is fixed; connectivity came back; after a network blip; does it heal itself; did we
  lose writes during the split; post-partition checks; self-healing; sides merged again; minority catching up; network
  outage is over; VPN is up again; verify after reconnection; how long until it resyncs; firewall fixed, anything to do;
  isolated node is back; split ended; network team says resolved; aftermath of a netsplit; wait for healing; network got
  fixed, is everything ok; nodes can see each other again; partition is over, check the data; will it recover on its
  own; any writes lost after reconnecting
/operations/partition-handling/detect-a-partition/: >-
  nodes can't talk to each other; packet loss; no route to host; network is unreachable; EHOSTUNREACH; iptables drops
  traffic; security group changed; NetworkPolicy blocks pods; port 7946 blocked; MTU mismatch; jumbo frames; one-way
  connectivity; node is isolated; cut off from peers; link between zones down; VPN tunnel down; each thinks the other is
  dead; ufw or nftables rule; stale ARP entry; blackhole route; flaky network; asymmetric routing; partitioned true;
  split in two; CNI Calico Cilium problem; heartbeats lost between hosts; fiber cut; fail2ban banned a peer; tc netem;
  up but peers unreachable; cross-AZ connectivity; UDP dropped; servers are up but can't reach
  each other; firewall is blocking traffic between nodes; two sites lost contact; packets dropped between hosts; half
  the nodes can't see the other half; network split
/operations/partition-handling/manual-intervention/: >-
  unresolved conflicts; two versions of a pattern; pick a winner; conflict list not empty; merge by hand; keep both
  versions; last write wins; siblings; concurrent updates; vector clock conflict; conflict strategy; highest confidence;
  duplicates after the split; contradictory patterns; manual reconciliation; choose which side to keep; conflicts
  pending; clashing edits; conflicts remain after healing; needs a human decision; competing values; got two versions
  and need to choose; conflicts showing after the network came back; merge patterns from both sides; which version
  should I keep
/operations/partition-handling/split-brain/: >-
  both think they are leader; multiple primaries; splitbrain; both halves are writable; two clusters with the same name;
  forked history; STONITH; fence a node; freeze one side; force read-only; unfreeze a node; old primary still takes
  writes; dueling masters; both data centers active; two coordinators; writes went to both sides; rogue leader; more
  than one leader; each half claims the majority; salvage the loser's writes; double master; independent writers; two
  nodes claim to be primary; both sites took writes; two masters at the same time; cluster split and both parts kept
  writing
/operations/production-validation/declare-a-cluster-ready/: >-
  are we ready for prod; pre-launch checks; go/no-go; smoke test a new cluster; burn-in; chaos test; soak test; certify
  a deployment; safe to send real traffic; readiness review; validation report; approve for production; stress test
  before going live; waive a check; handover to operations; commissioning; good to go; final checks before customers;
  qualify the setup; failover test; launch tomorrow; fit for production; what to check before going live; can we put
  users on it yet; sign off the new cluster; prod checklist
/operations/rolling-upgrades/reboot-all-hosts/: >-
  reboot required; patch Tuesday; kernel CVE; OS security updates; apt upgrade on all servers; firmware or BIOS update;
  power cycle machines in turn; reboot the fleet; reboot order; scheduled hypervisor maintenance; restart the VMs;
  reboot without losing quorum; glibc update; microcode; planned maintenance window; needrestart; reboot boxes one by
  one; upgrade Linux; monthly patching; new kernel; restart every machine; dist-upgrade; servers need a reboot for
  security patches; patch the OS without downtime; apply a kernel fix everywhere; safely reboot each machine
/operations/rolling-upgrades/restart-all-nodes/: >-
  reload the config; edited engram.toml; make a setting take effect; systemctl restart everywhere; bounce all nodes;
  graceful restart; cycle the daemons; restart processes one by one; safe restart order; roll out a config change; turn
  it off and on again; pick up new settings; restart the service; SIGHUP; change a parameter on every node; staggered
  restart; restart without rebooting; kick the service; restart everything; recycle instances; changed a setting and
  need to apply it everywhere; restart each node in turn; bounce the whole cluster safely; config change needs a
  restart; restart with no outage
/operations/rolling-upgrades/roll-back-before-finalize/: >-
  new version is buggy; back out the release; abort the upgrade; go back to the last build; errors since the update;
  upgrade broke it; botched upgrade; regression after upgrading; reinstall the old binary; previous image tag; rollout
  undo; cancel a half-done upgrade; can we still downgrade; upgraded node won't start; upgrade went wrong; rollback
  deploy; canary looks bad; switch the symlink back; return to the prior release; new build crashes; bail out of an
  update; the update made things worse; want the old version back; latest release is broken; revert an upgrade
/operations/rolling-upgrades/rolling-upgrade/: >-
  bump the version; move to the latest release; version skew; nodes run different versions; upgrade order; ship a new
  build; update the image tag; install a hotfix; upgrade half finished; resume an upgrade; can I skip a version; upgrade
  path; rolling update; one node is still on the old version; forgot to finalize; major version; minor update; update
  the binaries; live upgrade; how to upgrade; complete the rollout; go to v2; release compatibility; newer software; get
  all nodes onto the new version; update with no outage; versions don't match across nodes; install the next release
/guides/write-a-runbook/: >-
  link an alert to my page; add a new runbook; create a page; my first runbook; start a new page; runbook template;
  document a procedure; tutorial for writers; preview a page in the browser; dev server; see a page as readers will; add
  an alert with its page; what makes a good runbook; contribute a page; install the package; runbook init; use it in our
  own repository; editor support; VS Code extension; language server and completion; use it without Engram
/guides/runbook-format/: >-
  front matter of a page; mark a command as destructive; attributes of a code block; add a warning to a step; syntax of
  a runbook; name a step; skip a step; required keys of the front matter; sections and headings of a page; code block
  that must not run; example block that is not a step; raise the timeout of a step; step is killed at its time limit;
  Python or JavaScript step; console transcript; ignore a lint rule; suppress a warning of check; rename or move a page;
  redirect an old link; keep an old anchor; link to another page; Setup and Teardown; risk of a step
/guides/sql-steps/: >-
  run SQL from a runbook; PostgreSQL query as a step; psql; read-only transaction; SQL injection; parameter in a query;
  MySQL or Ruby step; add another language
/guides/expectations/: >-
  check the output of a command; output changes every time; ignore a timestamp; match JSON; wildcard in expected output;
  capture a value from output; pass a value on to a later step; placeholder for a number; lines in any order; match only
  part of the output; text that must be absent; compare JSON fields; jq filter; regular expression; expect a failure or
  an exit code; check standard error; limit the duration of a step; expect block; make a step retry; retry a step until
  it passes; wait in a runbook; poll; timeout of a step; run a step in the background; start a server or port-forward
  for later steps; instead of sleep; result must stay the same; within and every
/guides/decisions/: >-
  branch on the output; if else in a page; write a table of causes; manual step; loop over hosts; repeat a step for
  every node; row of a table; go to another page from a table; step without a command; something the reader does by
  hand; stop and hand over to a person; anything else row; share a table between pages; remedy does not help; tool
  refuses
/guides/parameters/: >-
  pass a variable to a page; use the alert's labels; default value; input field; optional parameter; required field;
  validate a value with a pattern; choices for a field; secret parameter; mask a password or token in a step; fill in
  the node from the alert; reuse text on several pages; one page for two platforms; include a snippet; repeated
  paragraph; shared section; tabs for systemd and Kubernetes
/guides/scenarios/: >-
  test my page; break the cluster in a test; write a test for a runbook; Cause and Outcome; run one scenario; meaning of
  fixed, mitigated, handed over, missed and harm; unproved step or row; step is marked not tested; debug a failed
  scenario; keep the test system running; seed; judge the first screen; false alarm
/guides/undo/: >-
  add a rollback to a step; write an undo; reverse a step; step has no undo; undo block; change that cannot be undone in
  a page; test an undo
/guides/follow-a-runbook/: >-
  offline; read the runbooks offline; use the site without a network; save all runbooks in one file
/guides/secure-a-cluster/: >-
  401 Unauthorized; invalid API key; 403 Forbidden; authentication failed; lost my key; TLS handshake failed; security
  hardening; require authentication; turn on HTTPS; encrypt traffic in transit; anyone can access the API; lock it down;
  access control; permissions of a key; enable rate limiting; open-without-keys
/guides/test-an-edit/: >-
  tests take too long; rerun only what I changed; quick check after a small edit; which scenarios must run again; page
  is outdated or not tested after my edit; commit the record; check the options of my commands; expected output is out
  of date; refresh the expected output; my page fails after an output change; rewrite samples automatically; accept
  changed output; record the output of a step; runbook update
/guides/fixtures/: >-
  prepare a test system; set up and tear down before and after a test; test data; start a container or database for the
  tests; shared setup of scenarios
/guides/audit/: >-
  page did harm; audit fails; undeclared change; declare what a step changes; page touched another file; prove undos,
  reboots and interruptions; test always passes; scenario passes without the page; weak assertion; control run;
  expectation checks nothing
/guides/existing-runbooks/: >-
  convert our wiki pages; migrate old runbooks; alerts without a page; check runbook_url links; baseline of findings;
  import cram tests
/guides/your-own-system/: >-
  test against our own service; disposable test machines; first lab
/guides/labs/: >-
  lab.yml; test hosts from an Ansible playbook; install packages on test machines; inject a fault in a lab; tests need
  root or sudo; run the tests in Docker or Podman; run on macOS; privileged container
/guides/set-up-ci/: >-
  test pages in a pull request; shard the tests over parallel jobs; exit codes of a run; pre-commit hook; workflow file
/guides/check-a-target/: >-
  run read-only steps on staging every night; pages for a cloud that no fixture can start; --read-only;
  checkParameters; init --nightly
/guides/starlight-plugin/: >-
  add the plugin to our Astro site; translate a page; site in another language; publish our own runbooks; preview my
  page; build the docs; deploy the documentation
/reference/a-healthy-host/: >-
  ports; which ports to open in the firewall; which ports must be open; port 7432; port 7946; list of network ports
/reference/reports/: >-
  JUnit, TAP or JSON report; secrets in a report; cache test results; skip unchanged tests; flaky test
/guides/hand-over/: >-
  hand over incident to next shift; second person; refuse a step
/guides/step-through/: >-
  staging or production as the target; target over ssh
/reference/specification/: >-
  MTTR; MTTD; mean time to resolve; mean time to detect; success metrics; definition of done; what has not been tested;
  where are the shell scripts; docs/operations
