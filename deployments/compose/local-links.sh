#!/bin/sh
# Copies the rules and dashboards for deployments/compose.yaml, with links to its own site and Grafana.
set -eu
address() { node --print "require('/opt/engram/package.json').$1.replace(/[/]$/, '')"; }
docs=$(address homepage) grafana=$(address config.grafana)
rm -f /rules/* /dashboards/*
cp /deployments/prometheus/*.yml /rules
cp /deployments/grafana/dashboards/*.json /dashboards
sed -i "s|$grafana|http://localhost:3000|g; s|$docs|http://localhost:4321|g" /rules/* /dashboards/*
