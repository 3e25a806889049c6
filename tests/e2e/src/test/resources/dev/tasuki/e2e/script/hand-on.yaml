runbook: hand-on
title: Rotate a password with careless scripts
category: security
owner: "@sre-oncall"
target: cluster
lock: vault
steps:
  - id: rotate
    gate: Rotate the password?
    on-failure: undo
    steps:
      - id: make
        title: Make a password
        action: script.run
        with:
          runner: vault
          outputs: { password: secret }
          script: |
            set -x
            made=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
            printf %s "$made" >/srv/made
            echo "password=$made" >>"$TASUKI_OUTPUT"
        undo: { none: Nothing uses it yet. }
      - id: use
        title: Set the password
        action: script.run
        with:
          runner: vault
          secrets: { ADMIN: "secret:runner/admin", NEW: "${steps.make.outputs.password}" }
          script: |
            printf %s "$ADMIN$NEW" >/srv/used
            echo "<b>設定中</b> $ADMIN $NEW"
            echo "$NEW" | base64 >&2
            until [ -e /srv/go-on ]; do sleep 0.1; done
            echo "copy=$NEW" >>"$TASUKI_OUTPUT"
            printf 'finished with %s' "$NEW"
        undo:
          - id: back
            action: script.run
            with:
              runner: vault
              secrets: { NEW: "${input.secrets.NEW}" }
              script: printf %s "$NEW" >/srv/undone
      - id: child
        run: take-over
        with: { password: "${steps.make.outputs.password}" }
      - id: login
        title: Log in
        action: script.read
        with:
          runner: vault
          secrets: { NEW: "${steps.make.outputs.password}" }
          script: |
            seq 100000
            echo "login refused for $NEW" >&2
            exit 3
      - assert: steps.login.exitCode == 0
        message: The login failed.
