#!/bin/sh
# Deletes the compressed logs in $DIR that are older than $DAYS days.
set -eu
find "$DIR" -name '*.gz' -mtime "+$DAYS" -print -delete
