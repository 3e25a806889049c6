# The host loses the script, and the probe fails silently because its service is not up yet.
files:
  first:
    lock: x
    steps:
      - id: refund
        gate: Go?
        action: script.run
        with: { runner: hosts, identity: deploy, host: "a", script: change, env: { VALUE: "on" }, outputs: { receipt: string }, probe: check }
        undo: { none: It stays. }
deviations:
  "first refund script.run #1": script-slow 6
  "first refund script.run/follow has begun #1": host-reboots 5
  "first refund script.run/probe fails #1": probe-fails 1
