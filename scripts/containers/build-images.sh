#!/bin/bash
# Runs in the sandbox of images.ts.
#   build-images.sh pods|compose NPM-REGISTRY
set -euo pipefail
bash /opt/lab/podman.sh
exec >&2
build() { podman build --pull=never --network host --format docker "$@"; }
# derive TAG FOLDER LINE…
derive() {
  printf '%s\n' "${@:3}" >/run/Containerfile
  build --tag "$1" --file /run/Containerfile "$2"
}
shipped() {
  local file=/source/deployments/compose/Containerfile
  build --layers --file $file --ignorefile $file.dockerignore --volume /opt/npm-cache:/root/.npm:O \
    --volume /run/npmrc:/root/.npmrc:ro "$@" /source
}

# The store outlasts the sandbox, and a container left in it would hold on to an old image.
podman ps --all --quiet | xargs -rn 1 podman rm --force --ignore --depend --time 0

if ! podman image exists node:26-slim; then
  podman import --change 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin' /store/debian-base.tar debian
  derive pause /usr/bin 'FROM scratch' 'COPY catatonit /' 'ENTRYPOINT ["/catatonit", "-P"]'
  derive node:26-slim /opt 'FROM debian' 'COPY node/node /usr/local/bin/' 'COPY npm /usr/local/lib/node_modules/npm' \
    'RUN ln -s ../lib/node_modules/npm/bin/npm-cli.js /usr/local/bin/npm && echo node:x:1000:1000::/tmp:/bin/sh >>/etc/passwd'
fi
# npm files what it caches under the registry's address.
printf 'offline=true\nregistry=%s\n' "$2" >/run/npmrc
# The tag keeps the installed packages from being pruned.
shipped --target package --tag engram-package
shipped --tag engram

if [ "$1" = pods ]; then
  tags=()
  for release in /source/ops/releases/*/; do
    tags+=("engram:$(basename "$release")")
    derive "${tags[-1]}" /opt/lab 'FROM engram' "ENV ENGRAM_RELEASE=${tags[-1]#*:}"
  done
  rm -f /store/pods/draft
  podman save --multi-image-archive --output /store/pods/draft pause "${tags[@]}"
  mv /store/pods/draft /store/pods/images.tar
else
  shipped --target site --tag engram-site
  # Debian's builds stand in for the images of Prometheus.
  for image in $(grep -o 'prom/.*' /source/deployments/compose.yaml); do
    program=$(sed 's/:.*//; s,prom/,prometheus-,; s/-prometheus$//' <<<"$image")
    program=$(PATH=/usr/lib/monitoring:$PATH command -v "$program")
    podman image exists "$image" || derive "$image" /usr 'FROM debian' "COPY ${program#/usr/} /program" \
      'COPY share/prometheus /usr/share/prometheus' 'RUN install -d -o nobody /prometheus /alertmanager' \
      'USER nobody' 'ENTRYPOINT ["/program"]'
  done
fi
podman image prune --force
