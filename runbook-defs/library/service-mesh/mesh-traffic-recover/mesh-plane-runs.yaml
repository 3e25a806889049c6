block: mesh-plane-runs
title: Check that the mesh's control plane is running, and end the run if it is not
steps:
  - id: each
    foreach: { in: [app=istiod, linkerd.io/control-plane-component], as: selector }
    steps:
      - id: plane
        title: Read the control plane (${selector})
        action: kubernetes.list
        with: { kind: Deployment, selector: "${selector}" }
        keep: { down: "result.items.filter(d, d.replicas > 0 && d.availableReplicas == 0)" }
      - id: down
        when: size(steps.plane.down) > 0
        finish:
          outcome: handed-over
          message: ${steps.plane.down[0].name} has no available pod, so no change would reach the proxies.
          next: pod-crashloop-recover
          with: { namespace: "${steps.plane.down[0].namespace}", workload: "Deployment/${steps.plane.down[0].name}" }
