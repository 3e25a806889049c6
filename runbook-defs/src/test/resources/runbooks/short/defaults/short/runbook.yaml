runbook: defaults
runner: web
identity: deploy
env: { A: outer, B: outer, VERSION: 1.30 }
steps:
  - id: fleet
    action: script.hosts
  - id: each
    foreach: { in: steps.fleet.hosts, as: host }
    host: ${host}
    env: { B: loop }
    steps:
      - steps:
          - script.read: echo "${A}"
            env: { C: step, VERSION: null }
            with: { env: { A: input } }
        finally:
          - script.read: cleanup
            identity: null
      - script.read: elsewhere
        runner: local
      - script.read: health
        every: 5s
        succeeds-within: 1m
        with: { exitCodes: [0, 7] }
finally:
  - action: script.read
    with: { runner: web, script: last }
