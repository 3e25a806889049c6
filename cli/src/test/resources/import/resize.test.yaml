test: resize
cases:
  - name: the branch is taken, and the output of the script is used
    params: { instanceId: i-0123456789abcdef0, instanceType: m7i.xlarge }
    answers:
      aws.call: { reservations: [{ instances: [{ state: { name: running }, instanceType: m7i.xlarge }] }] }
      stop: {}
      name: { outputs: { tag: x } }
      resize: {}
      tag: {}
    responders:
      - { at: stop, by: hanako, approve: true }
      - { at: name, by: hanako, approve: true }
      - { at: resize, by: hanako, approve: true }
      - { at: resize, by: taro, approve: true }
      - { at: tag, by: hanako, approve: true }
    expect:
      outcome: done
      ran: [stop, name, resize, tag]
      inputs:
        resize: { params: { instanceType: { value: m7i.xlarge } } }
        tag: { params: { tags: [{ key: resized, value: x }] } }
