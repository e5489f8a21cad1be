#!/bin/sh
# Refuses a Node that is older than `engines` in package.json allows, before it fails with a less helpful message.
set -eu
cd "$(dirname "$0")/../.."
node -e '
  const oldest = require("./package.json").engines.node.replace(">=", "");
  if (parseInt(process.versions.node, 10) < Number(oldest)) {
    console.error("setup: this is Node %s, and the project needs %s or newer: https://nodejs.org/en/download", process.versions.node, oldest);
    process.exit(2);
  }'
