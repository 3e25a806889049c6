runbook: attach
title: Write two entries
category: storage
owner: "@sre"
target: none
lock: books/${params.entry}
parameters:
  entry: { type: name }
steps:
  - id: both
    gate: Write the entries?
    steps:
      - id: first
        action: script.run
        with:
          runner: hosts
          env: { ENTRY: "${params.entry}-first" }
          script: |
            echo written >> "/srv/${ENTRY}"
            while [ -e /srv/hold ]; do sleep 0.2; done
        undo: { none: The books keep every entry. }
      - id: second
        action: script.run
        with:
          runner: hosts
          env: { ENTRY: "${params.entry}-second" }
          script: |
            echo written >> "/srv/${ENTRY}"
            while [ -e /srv/hold ]; do sleep 0.2; done
        undo: { none: The books keep every entry. }
