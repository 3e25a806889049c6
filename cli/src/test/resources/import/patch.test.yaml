test: patch
cases:
  - name: an instance that has not entered standby is not patched
    params: { instanceId: i-0123456789abcdef0 }
    answers:
      enterStandby: { ok: false, status: Failed }
    responders:
      - { at: enterStandby, by: hanako, approve: true }
      - { at: enterStandby, by: hanako, choose: undo, reason: It is still in service. }
    expect: { outcome: failed, asked: [enterStandby] }
