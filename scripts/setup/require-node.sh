#!/bin/sh
# Refuses a Node that is older than `engines` in package.json allows, before it fails with a less helpful message.
set -eu
cd "$(dirname "$0")/../.."
node -e '
  const oldest = require("./package.json").engines.node.replace(">=", "");
  if (parseInt(process.versions.node, 10) < Number(oldest)) {
    console.error(`setup: this is Node ${process.versions.node}, and the project needs ${oldest} or newer: https://nodejs.org/en/download`);
    process.exit(2);
  }'
