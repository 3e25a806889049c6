runbook: carry
target: cluster
folder: site
runner: hosts
host: ${params.host}
parameters:
  host: { type: string }
steps:
  - { id: first, gate: Deploy?, script.run: ./deploy.sh, undo: { none: It only prints. } }
  - { id: second, gate: Again?, script.run: ./deploy.sh, undo: { none: It only prints. } }
outputs:
  first: steps.first.stdout
  second: steps.second.stdout
