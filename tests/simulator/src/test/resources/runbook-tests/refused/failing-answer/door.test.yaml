test: door
given: { target: { name: prod-a } }
cases:
  - { name: denied, answers: { door: { error: denied } }, expect: { outcome: done, states: { door: failed } } }
  - { name: not found, answers: { door: { error: not-found } }, expect: { outcome: done } }
  - { name: denied with a message, answers: { door: { error: denied, message: no route } }, expect: { outcome: done } }
  - { name: said by the answer itself, answers: { door: { ok: false, error: denied } }, expect: { outcome: failed } }
