guard: mesh-has-room
title: The good destination can take the traffic
parameters:
  namespace: { type: name, description: Its namespace }
  service: { type: name, description: The Service whose requests fail }
  to: { type: string, description: The destination that gets the traffic }
  pods: { type: int, description: The Ready pods that it needs }
steps:
  - { id: current, title: Count the Ready pods, action: mesh.route,
      with: { namespace: "${params.namespace}", service: "${params.service}" } }
  - id: enough
    assert: steps.current.destinations.exists(d, d.name == params.to && d.ready >= params.pods)
    message: ${params.to} has fewer than ${counted(params.pods, "Ready pod")}. Scale it up first.
