test: items
given: { target: { name: prod-a }, answers: { pod: { error: denied } } }
cases:
  - name: the first item is held while others wait for people who take their time
    responders:
      - { at: each.0/well, by: hanako, answer: {} }
      - { at: each.1/well, by: hanako, answer: {}, after: 10m }
      - { at: each.2/well, by: taro, answer: {}, after: 1d }
    expect: { ran: [] }
