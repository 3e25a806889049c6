test: ask-somebody
cases:
  - name: the person that a parameter names answers
    params: { commander: hanako }
    responders:
      - { at: say, by: hanako, answer: { words: Well. } }
    expect: { outcome: done, outputs: { words: Well. } }
