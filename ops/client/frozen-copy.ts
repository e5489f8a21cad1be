// Finds on a host the copy of a node's files that `partition freeze` has made.

/**
 * Prints a finished copy of the data directory in which it runs, if the node has taken no write since. A node notes when
 * its freeze has begun, so a copy with the same note was made during the freeze that still lasts.
 */
export const findCopyScript = `note=forced-read-only.json
for copy in "$(pwd -P)".frozen-[0-9]*; do
  if grep -qs '"since":"' $note && cmp -s $note "$copy/$note"; then echo "$copy"; break; fi
done`;
