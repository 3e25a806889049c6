guard: secret-writable
title: The Secret can take a new value
parameters:
  namespace: { type: name, description: Its namespace }
  secret: { type: name, description: Its name }
steps:
  - { id: latest, action: kubernetes.secret, with: { namespace: "${params.namespace}", name: "${params.secret}" } }
  - id: free
    assert: steps.latest.controller == "" && !steps.latest.fixed
    message: ${params.secret} has become immutable, or a controller has taken it over.
