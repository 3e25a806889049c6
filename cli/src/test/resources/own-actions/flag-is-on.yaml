guard: flag-is-on
parameters:
  flag: { type: name, description: The flag. }
steps:
  - { id: before, action: flags.get, with: { flag: "${params.flag}" } }
  - { assert: steps.before.percent > 0, message: It is off already. }
