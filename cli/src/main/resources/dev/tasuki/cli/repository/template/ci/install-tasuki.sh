#!/bin/sh
# Unpacks Tasuki into a folder. Usage: sh ci/install-tasuki.sh FOLDER
set -eu

# Where CI can download tasuki-@VERSION@.tar.gz, and what "sha256sum" prints for that file.
# Use the release that your server runs.
url=''
sha256=''

refuse() {
  echo "$*" >&2
  exit 1
}

folder=${1:?usage: sh ci/install-tasuki.sh FOLDER}
if [ -z "$url" ] || [ -z "$sha256" ]; then
  refuse "CI does not know where to get Tasuki. Set url and sha256 in ci/install-tasuki.sh to the address and the checksum of tasuki-@VERSION@.tar.gz."
fi

archive=$(mktemp)
trap 'rm -f "$archive"' EXIT
curl --fail --silent --show-error --location --retry 3 --netrc-optional --output "$archive" "$url" ||
  refuse "Tasuki could not be downloaded. Check url in ci/install-tasuki.sh."
found=$(sha256sum <"$archive" | cut -d ' ' -f 1)
[ "$found" = "$sha256" ] ||
  refuse "The download has the checksum $found, but ci/install-tasuki.sh expects $sha256. Nothing was installed."
mkdir -p "$folder"
tar -xzf "$archive" -C "$folder" --strip-components 1
