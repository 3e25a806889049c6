test: flags-enable
given:
  params: { flag: checkout }
  answers:
    enable: { previous: false }
    verify: { on: true }
  responders:
    - { at: enable, by: hanako, approve: true }
cases:
  - name: the flag is turned on after approval
    expect: { outcome: done, ran: [enable] }
  - name: a flag that does not stay on is restored
    answers:
      verify: { on: false }
    more-responders:
      - { at: verify, by: hanako, choose: undo, reason: it did not work }
    expect: { outcome: failed, ran: [enable], undone: [enable] }
