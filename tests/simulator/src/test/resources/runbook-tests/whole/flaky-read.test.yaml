test: flaky-read
cases:
  - name: a read takes time
    expect: { outcome: done }
  - name: the pauses grow up to their limit
    answers:
      look:
        - { error: transient }
        - { error: throttled }
        - { error: unknown }
        - { error: transient }
        - { error: transient }
        - { error: transient }
        - { error: transient }
        - { crash: before }
    expect: { outcome: done, reads: [look] }
  - name: the retries end with the step's time
    answers: { look: { error: transient } }
    responders: [{ at: look, by: taro, choose: abort }]
    expect: { outcome: aborted, reads: [] }
