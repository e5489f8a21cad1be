#!/bin/bash
# Writes an image archive with Debian's BusyBox, because a sandbox cannot pull one. It also serves as the pause image.
#   busybox-image.sh ARCHIVE
set -euo pipefail
cd "$(mktemp -d)"
mkdir -p root/bin root/tmp
chmod 1777 root/tmp
cp /bin/busybox root/bin/
for program in $(busybox --list); do [ -e "root/bin/$program" ] || ln -s busybox "root/bin/$program"; done
tar --create --file layer.tar --directory root .
layer=sha256:$(sha256sum layer.tar | cut -d ' ' -f 1)

# describe COMMAND…: prints the configuration of an image that runs this command.
describe() {
  jq --null-input --arg layer "$layer" --arg architecture "$(dpkg --print-architecture)" --args \
    '{$architecture, os: "linux", config: {Env: ["PATH=/bin"], Cmd: $ARGS.positional}, rootfs: {type: "layers", diff_ids: [$layer]}}' "$@"
}
describe sh >busybox.json
describe sleep infinity >pause.json
jq --null-input '[
  {Config: "busybox.json", RepoTags: ["localhost/busybox:lab"], Layers: ["layer.tar"]},
  {Config: "pause.json", RepoTags: ["localhost/pause:latest"], Layers: ["layer.tar"]}
]' >manifest.json
tar --create --file "$1" manifest.json busybox.json pause.json layer.tar
