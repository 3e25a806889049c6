runbook: append-RUNNER
title: Append a line to the ledger
category: communication
owner: "@sre-oncall"
target: cluster
parameters:
  file: { type: name }
  seconds: { type: string, default: "3" }
lock: ${params.file}
steps:
  - id: append
    gate: Append the line?
    action: script.run
    with:
      runner: RUNNER
      env: { FILE: "${params.file}", PAUSE: "${params.seconds}" }
      exitCodes: [3]
      script: |
        hostname >>"/ledger/$FILE"
        /bin/sleep "$PAUSE" &
        wait
        echo "${RELEASE:-none}" *
        exit 3
    undo: { none: The line stays. }
  - assert: steps.append.exitCode == 3
    message: The exit code is wrong.
outputs:
  code: string(steps.append.exitCode)
  stdout: steps.append.stdout
