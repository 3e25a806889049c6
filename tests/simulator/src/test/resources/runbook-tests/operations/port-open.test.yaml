test: port-open
given:
  target: { name: prod }
cases:
  - name: the table knows how to take it back
    answers:
      open: { returnValue: true }
      healthy: { targetHealthDescriptions: [{ targetHealth: { state: unhealthy } }] }
    responders:
      - { at: open, by: hanako, approve: true }
      - { at: healthy, by: hanako, choose: undo }
      - { at: open/undo, by: hanako, choose: retry }
    expect: { ran: [open], undone: [open] }
