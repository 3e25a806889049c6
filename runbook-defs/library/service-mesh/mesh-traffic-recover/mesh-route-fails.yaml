guard: mesh-route-fails
title: The bad destination still gets traffic
parameters:
  namespace: { type: name, description: Its namespace }
  service: { type: name, description: The Service whose requests fail }
  from: { type: string, description: The bad destination; empty for one without Ready pods }
  restart: { type: bool, description: "The requester asks for a restart or a suspension, which does not depend on the route" }
steps:
  - { id: latest, title: Read the route, action: mesh.route,
      with: { namespace: "${params.namespace}", service: "${params.service}" } }
  - id: fails
    assert: >-
      params.restart
      || steps.latest.destinations.exists(d, d.weight > 0 && (params.from == "" ? d.ready == 0 : d.name == params.from))
    message: No traffic of ${params.service} goes to a bad destination any more.
