runbook: defaults
title: defaults
target: none
steps:
  - id: fleet
    action: script.hosts
    with: { runner: web }
  - id: each
    foreach: { in: steps.fleet.hosts, as: host }
    steps:
      - steps:
          - action: script.read
            with: { runner: web, identity: deploy, host: "${host}", env: { A: input, B: loop, C: step }, script: 'echo "${A}"' }
        finally:
          - action: script.read
            with: { runner: web, host: "${host}", env: { A: outer, B: loop, VERSION: "1.30" }, script: cleanup }
      - action: script.read
        with: { runner: local, env: { A: outer, B: loop, VERSION: "1.30" }, script: elsewhere }
      - action: script.read
        with: { runner: web, identity: deploy, host: "${host}", env: { A: outer, B: loop, VERSION: "1.30" }, script: health, exitCodes: [0, 7] }
        until: result.exitCode == 0
        every: 5s
        within: 1m
finally:
  - action: script.read
    with: { runner: web, identity: deploy, env: { A: outer, B: outer, VERSION: "1.30" }, script: last }
