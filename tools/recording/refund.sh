#!/bin/sh
# A slow change that must not be repeated: a second start would pay again.
set -eu
for order in "$@"; do
  echo "refunded order $order" | tee -a ledger.txt
  sleep 20
done
