# shellcheck shell=bash disable=SC1090,SC2016
# Prints the truth of a test cluster, one fact on each line: HOST NAME VALUE. The arguments are the hosts that are on.
. ~/.config/engram-ops.env

on_host='
cd /etc/engram
echo "link $(basename "$(readlink /opt/engram/current)")"
echo "enabled $(systemctl is-enabled engram)"
systemctl show engram -p ActiveState -p InvocationID | tr = " "
[ ! -e cluster-secret ] || echo "secret $(cksum < cluster-secret)"
[ ! -e cluster-secret.accepted ] || echo "accepted $(cksum < cluster-secret.accepted)"
echo "seeds $(grep -s seed_nodes engram.toml)"
for file in maintenance.json /var/lib/engram/data/node.json /var/lib/engram/data/restored.json; do
  [ ! -e $file ] || echo "${file##*/} $(tr -d "\n" < $file)"
done
echo snapshots $(ls /var/lib/engram/data/snapshots 2> /dev/null)'

look_at() {
  ssh "$1" sudo sh <<< "$on_host"
  local api=http://$1:7432/api/v1
  curl -s --max-time 4 -H "Authorization: Bearer $ENGRAM_API_KEY" -w '\t%{url}\n' "http://$1:7432/health" \
    "$api/cluster/upgrade/status" "$api/cluster/spaces" "$api/memories?space=space-"{0,1}"&consistency=local&limit=1000" |
    tr -d '\n' | sed -E 's#([^\t]*)\thttp://[^/]*/(api/v1/)?(health|cluster/upgrade/status|cluster/spaces|memories\?space=(space-.)&consistency=local&limit=1000)#\3 \1\n#g'
}

folder=$(mktemp -d)
for host; do look_at "$host" 2> /dev/null | sed "s/^/$host /" > "$folder/$host" & done
sudo find /mnt/backups -type f -printf 'backups %P %s\n'
wait
cat "$folder"/*
rm -r "$folder"
