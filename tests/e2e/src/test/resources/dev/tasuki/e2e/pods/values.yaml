runbook: values-RUNNER
title: Pass values and secrets on
category: communication
owner: "@sre-oncall"
target: cluster
parameters:
  value: { type: text }
lock: values-RUNNER
steps:
  - id: both
    gate: Pass them on?
    steps:
      - id: make
        action: script.run
        with:
          runner: RUNNER
          env: { VALUE: "${params.value}" }
          secrets: { PASSWORD: "secret:runner/password" }
          outputs: { made: secret }
          script: |
            printf '%s|%s' "$VALUE" '$(HOME) $$ ${HOME}' >/ledger/value-RUNNER
            seq 300000
            echo "made=$(echo "$PASSWORD" | tr a-z A-Z)" | tee "$TASUKI_OUTPUT"
            echo "it was $PASSWORD"
            # PADDING
        undo: { none: The file stays. }
      - id: use
        action: script.run
        with:
          runner: RUNNER
          secrets: { MADE: "${steps.make.outputs.made}" }
          script: printf %s "$MADE" | tee /ledger/secret-RUNNER
        undo: { none: The file stays. }
  - assert: steps.make.stdout.contains("300000") && steps.use.exitCode == 0
    message: The end of the output is missing.
