guard: certificate-due
title: The certificate still has to be renewed
parameters:
  certificate: { type: string, description: NAMESPACE/NAME or Node/NAME }
steps:
  - { id: latest, run: certificate-state, with: { certificate: "${params.certificate}" } }
  - { id: due, assert: steps.latest.due, message: "${params.certificate} was renewed meanwhile." }
