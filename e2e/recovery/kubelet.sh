#!/bin/bash
# A fake kubelet: runs the command of each static pod manifest, and stops pods whose manifest is removed.
manifests=$MACHINE/manifests pods=$MACHINE/run/pods
rm -rf "$pods"
mkdir -p "$pods"

while sleep 0.3; do
  for manifest in "$manifests"/*.yaml; do
    [ -e "$manifest" ] || continue
    name=$(basename "$manifest" .yaml)
    [ -s "$pods/$name" ] && kill -0 "$(cat "$pods/$name")" 2>/dev/null && continue
    mapfile -t command < <(sed -n '/- command:/,/image:/s/^    - \(.*\)/\1/p' "$manifest")
    "${command[@]}" >>"$MACHINE/$name.log" 2>&1 &
    echo $! >"$pods/$name"
  done
  for pod in "$pods"/*; do
    [ -e "$pod" ] && [ ! -e "$manifests/${pod##*/}.yaml" ] || continue
    kill "$(cat "$pod")" 2>/dev/null
    rm "$pod"
  done
done
