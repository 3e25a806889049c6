block: flag-wait
parameters:
  flag: { type: name, description: The flag. }
steps:
  - { id: wait, action: flags.get, with: { flag: "${params.flag}" }, until: result.percent == 0, within: 1m }
