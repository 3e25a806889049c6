test: choice
given: { target: { name: prod-a } }
cases:
  - { name: by default, expect: { outcome: done } }
  - { name: another one, params: { chosen: pod-restart }, expect: { outcome: done } }
