/** What gives away a command or a sentence that only a drill has, in a page or in what the site makes of it. */
export const drillText =
  /\bfault (?:inject|clear)\b|engram-ops (?:node (?:kill|start)|load write(?! --read-back)|cluster (?:up|down))\b|--backfill|\$\{?(?:WORK|WRITER|KILLER|HISTORY)\b|--space orders|create orders|\bdd of=|\b(?:a|the) rehearsal\b|damage-log|expire-all|spoil-configuration|small-batches/i;
