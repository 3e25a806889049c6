runbook: sessions-delete
title: Delete old sessions
runner: local
parameters:
  days: { type: int, default: 30, min: 1, description: How many days of sessions to keep }
env: { PGDATABASE: shop, DAYS: "${params.days}" }
steps:
  - id: delete
    gate: Delete the sessions that were not used for ${params.days} days?
    preview: |
      psql -XAt -c "SELECT id FROM sessions WHERE seen < now() - interval '$DAYS days' ORDER BY id" > "$TASUKI_FILES/ids"
      rows=$(awk 'END { print NR }' "$TASUKI_FILES/ids")
      echo "$rows sessions were not used for $DAYS days."
      if [ "$rows" = 0 ]; then
        echo nothing=true
      else
        printf '%s\n' "destroyed=$rows" "file=$TASUKI_FILES/ids" 'losses<<END'
        awk 'NR <= 20 { print "session " $0 }' "$TASUKI_FILES/ids"
        echo END
      fi >> "$TASUKI_OUTPUT"
    # It deletes only rows that were counted, and spares those that have been used since.
    script.run: |
      psql -X -v ON_ERROR_STOP=1 --single-transaction \
        -c 'CREATE TEMPORARY TABLE approved (id bigint)' -c '\copy approved FROM pstdin' \
        -c "DELETE FROM sessions WHERE id IN (TABLE approved) AND seen < now() - interval '$DAYS days'" < "$TASUKI_PREVIEW"
    undo: { none: Their users sign in again. }
