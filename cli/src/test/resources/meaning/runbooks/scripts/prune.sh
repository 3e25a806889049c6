set -eu
find "/var/$AREA" -mtime "+$DAYS" -delete
