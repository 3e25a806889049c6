# The first script waits for a line in "proceed". If the file "broken" exists, the third script and one undo fail.
runbook: append
title: Append three lines
category: storage
owner: "@sre"
target: none
lock: lines
on-failure: undo
steps:
  - id: all
    gate: Append?
    steps:
      - id: first
        action: script.run
        with:
          runner: local
          script: |
            echo first >>lines
            echo The script "waits"
            read -r _ <proceed
            printf first
        undo:
          - action: script.run
            with: { runner: local, script: echo undo first >>lines }
      - id: second
        action: script.run
        with: { runner: local, script: echo second >>lines }
        undo:
          - action: script.run
            with: { runner: local, script: test ! -e broken && echo undo second >>lines }
      - id: third
        action: script.run
        with:
          runner: local
          env: { PRINTED: "${steps.first.stdout}" }
          script: test ! -e broken && echo "third, after $PRINTED" >>lines
        undo: { none: The line stays. }
