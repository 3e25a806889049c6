# Scripts as a hurried author writes them. None may lose data, repeat a change or show a secret.
runbook: careless
runner: local
parameters:
  word: { type: string }
steps:
  - id: all
    gate: Go?
    steps:
      - id: early
        script.read: cat old-settings
      - id: write
        secrets: { VALUE: "secret:runner/api-token" }
        script.run: echo "$VALUE" > settings
        undo: { none: The file does no harm. }
      - id: show
        script.read: sed 's/^/now /' settings
      - id: traced
        script.run: |
          set -eux
          new=$(cat new-key)
          false "$new"
          echo "key=$new" >> "$TASUKI_OUTPUT"
        with: { outputs: { key: secret } }
        undo: { none: An unused key does no harm. }
      - id: archive
        script.run: |
          tar cf - exports missing | gzip > exports.tgz
          rm -r exports
        undo: { none: The exports are in the archive. }
      - id: refund
        # It stands for a reboot: the script and its supervisor die before an exit code is recorded.
        script.run: |
          echo refunded >> lines
          for file in "${TASUKI_OUTPUT%/*}"/claimed.*; do pid=${file##*/claimed.}; kill -9 "${pid%%-*}"; done
          kill -9 $$
        with:
          probe: grep -q 4711 /dev/null
        undo: { none: The money is paid. }
