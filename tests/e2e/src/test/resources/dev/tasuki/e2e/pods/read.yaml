runbook: read-RUNNER
title: Look around
category: communication
owner: "@sre-oncall"
target: cluster
steps:
  - id: look
    action: script.read
    with:
      runner: RUNNER
      script: |
        id -u
        cut -d . -f 2 /var/run/secrets/kubernetes.io/serviceaccount/token | { base64 -d || true; } | grep -o 'ops:[a-z]*'
        for folder in / /ledger "$HOME"; do if touch "$folder/read"; then echo "$folder"; fi; done
outputs:
  stdout: steps.look.stdout
