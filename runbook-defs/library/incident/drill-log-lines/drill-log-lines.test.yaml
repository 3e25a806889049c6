test: drill-log-lines
given:
  target: { name: training, environment: test }
  drill: true
  params: { group: audit, stream: night, lines: [root logged in, root made a key] }
  answers:
    drill-stream-unused/streams: { logStreams: [{ logStreamName: nightly }] }
    planted: { events: [{ message: root logged in }] }

cases:
  - name: the lines are planted, and go even if no drill ends the run
    responders:
      - { at: logs, by: hanako, approve: true }
      - { at: logs, by: jiro, approve: true }
    expect: { outcome: failed, message: stream itself, ran: [stream, plant], undone: [stream] }

  - name: a stream that is there already is left alone
    answers:
      drill-stream-unused/streams: { logStreams: [{ logStreamName: night }] }
    expect: { outcome: no-action, ran: [] }

  - name: it is refused outside a drill
    drill: false
    expect: { outcome: refused, message: for drills only, ran: [] }
