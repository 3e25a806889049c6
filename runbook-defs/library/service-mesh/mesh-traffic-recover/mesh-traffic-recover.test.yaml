test: mesh-traffic-recover
given:
  target: { name: prod-a, region: ap-northeast-1 }
  params: { namespace: shop, service: api, hold: 5s, steady: 5s }
  answers:
    earlier: { found: true, value: 0.2 }
    kubernetes.recovery: { gone: true, by: diagnosis }
    plane: { items: [{ replicas: 2, availableReplicas: 2 }] }
    mesh.route:
      { routes: [VirtualService/api], destinations: [{ name: api/v1, weight: 80, ready: 3 },
        { name: api/v2, weight: 20, ready: 0 }] }
    was: { metadata: { uid: u5 }, spec: { action: DENY } }
    marked: { metadata: { annotations: { istio.io/dry-run: "true" } } }
    left: { items: [{}] }
    shift: { weights: [100, 0] }
    copes:
      { routes: [VirtualService/api], destinations: [{ name: api/v1, weight: 100, ready: 3 },
        { name: api/v2, weight: 0, ready: 0 }] }
    prometheus.query: { found: true, value: 0 }

cases:
  - name: the alert names a Service
    alert: { name: IstioHigh5xxErrorRate,
      labels: { cluster: prod-a, destination_service_namespace: shop, destination_service_name: api } }
    expect: { starts: { target: prod-a, start: propose, params: { service: api } } }

  - name: diagnose names the destination without pods
    mode: diagnose
    expect: { outcome: done, message: "api/v2, which has 0 Ready pods", ran: [] }

  - name: a destination without pods loses its traffic at once
    responders:
      - { at: move, by: hanako, approve: true }
      - { at: move, by: taro, approve: true }
    expect:
      outcome: done
      verified: true
      message: "The traffic is moved. The error rate was 20"
      ran: [traffic/each.0/shift]
      inputs: { traffic/each.0/shift: { from: api/v2, to: api/v1, percent: 100 } }

  - name: a named destination loses it in steps, also without Prometheus
    params: { from: api/v2 }
    answers:
      mesh.route:
        { routes: [VirtualService/api], destinations: [{ name: api/v1, weight: 80, ready: 3 },
          { name: api/v2, weight: 20, ready: 1 }] }
      prometheus.query: { error: invalid }
    responders:
      - { at: move, by: hanako, approve: true }
      - { at: move, by: taro, approve: true }
    expect:
      outcome: done
      verified: false
      message: NOT checked
      ran: [traffic/each.0/shift, traffic/each.1/shift, traffic/each.2/shift]
      inputs: { traffic/each.0/shift: { percent: 10 }, traffic/each.2/shift: { percent: 100 } }

  - name: an undo puts the weights back and resumes auto-sync
    answers:
      route:
        { routes: [VirtualService/api], managedBy: { tool: argocd, name: shop },
          destinations: [{ name: api/v1, weight: 80, ready: 3 }, { name: api/v2, weight: 20, ready: 0 }] }
      pause: { revision: b }
      argocd.pause-status: { state: "on" }
      copes: { error: denied }
    responders:
      - { at: move, by: hanako, approve: true }
      - { at: move, by: taro, approve: true }
      - { at: traffic/each.0/copes, by: taro, choose: undo, reason: it did not help }
    expect:
      outcome: failed
      undone: [traffic/each.0/shift, pause]
      inputs: { traffic/each.0/shift/undo/restore: { weights: [80, 20], percent: 0 } }

  - name: a destination with too few pods gets no more traffic
    params: { from: api/v2 }
    answers:
      mesh-has-room/current: { destinations: [{ name: api/v1, ready: 4 }] }
      mesh.route:
        { routes: [VirtualService/api], destinations: [{ name: api/v1, weight: 80, ready: 3 },
          { name: api/v2, weight: 20, ready: 5, pods: 5 }] }
    responders:
      - { at: move, by: hanako, approve: true }
      - { at: move, by: taro, approve: true }
      - { at: move, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: the pods come back before approval
    answers:
      mesh-route-fails/latest: [{ destinations: [{ weight: 20, ready: 0 }] }, { destinations: [{ weight: 20, ready: 1 }] }]
    responders:
      - { at: move, by: hanako, approve: true }
      - { at: move, by: taro, approve: true }
    expect: { outcome: no-action, message: "any more", ran: [] }

  - name: a destination whose pods cannot be counted is not blamed
    answers:
      route:
        { routes: [VirtualService/api], destinations: [{ name: api/v1, weight: 80, ready: 3 },
          { name: api/v2, weight: 20, ready: -1 }] }
    expect: { outcome: handed-over, message: "No bad destination", ran: [] }

  - name: a route without a healthy destination is handed over
    answers:
      route:
        { routes: [VirtualService/api], destinations: [{ name: api/v1, weight: 80, ready: 0 },
          { name: api/v2, weight: 20, ready: 0 }] }
    expect: { outcome: handed-over, message: "at its source", ran: [] }

  - name: a control plane that is down comes first
    answers:
      plane: { items: [{ namespace: istio-system, name: istiod, replicas: 2 }] }
    expect: { outcome: handed-over, message: "istiod has no available pod", ran: [] }

  - name: diagnose says what a restart would replace
    mode: diagnose
    params: { restart: web }
    answers:
      kubernetes.workload: { done: true, rolls: true, available: 3, desired: 3, kept: 3 }
    expect: { outcome: done, message: "3 of 3 pods", ran: [] }

  - name: stale proxies are restarted
    params: { restart: web }
    answers:
      kubernetes.workload: { done: true, rolls: true, available: 3, desired: 3, kept: 3, fault: { pod: web-1 } }
      ready: { done: true, available: 3 }
      crashLog: {}
      log: {}
      manifest: {}
      events: {}
    responders:
      - { at: proxies/restart, by: hanako, approve: true }
    expect: { outcome: done, verified: true, ran: [proxies/restart], message: web is restarted }

  - name: a restart that stops all pods is refused
    params: { restart: web }
    answers:
      kubernetes.workload: {}
      workload-may-roll/current: { rolls: true, available: 3, needed: 2 }
    responders:
      - { at: proxies/restart, by: hanako, approve: true }
      - { at: proxies/restart, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: one canary pod does not get the traffic of ten pods that crash
    answers:
      mesh.route:
        { routes: [VirtualService/api], destinations: [{ name: api/v1, weight: 5, ready: 1 }, { name: api/v2, weight: 95, pods: 10 }] }
    responders:
      - { at: move, by: hanako, approve: true }
      - { at: move, by: taro, approve: true }
      - { at: move, by: taro, choose: abort, reason: the guard holds the run }
    expect: { outcome: aborted, ran: [] }

  - name: one canary pod does not get the traffic of a version that was deleted
    answers:
      mesh.route:
        { routes: [VirtualService/api], destinations: [{ name: api/v1, weight: 5, ready: 1 }, { name: api/v2, weight: 95, pods: 0 }] }
    expect: { outcome: refused, message: pods=N, ran: [] }

  - name: a responder says how many pods suffice, and rising errors stop the next step
    params: { from: api/v2, pods: 1 }
    answers:
      mesh.route:
        { routes: [VirtualService/api], destinations: [{ name: api/v1, weight: 5, ready: 1 }, { name: api/v2, weight: 95, ready: 4, pods: 4 }] }
      baseline: { found: true, value: 0.1 }
      traffic/each.1/noWorse: { found: true, value: 0.3 }
    responders:
      - { at: move, by: hanako, approve: true }
      - { at: move, by: taro, approve: true }
      - { at: traffic/each.1/noWorse, by: taro, choose: undo, reason: it gets worse }
    expect: { outcome: failed, undone: [traffic/each.1/shift, traffic/each.0/shift] }

  - name: Linkerd names a Deployment
    alert: { name: LinkerdHighErrorRate, labels: { cluster: prod-a, namespace: shop, deployment: api } }
    expect: { starts: { start: propose, params: { namespace: shop, service: api } } }

  - name: pushes that fail propose a restart of istiod
    alert: { name: IstioPilotHighTotalRequestRate, labels: { cluster: prod-a } }
    expect: { starts: { start: propose, params: { namespace: istio-system, restart: istiod } } }

  - name: diagnose says what the suspension of a policy opens
    mode: diagnose
    params: { suspend: only-web }
    answers: { was: {} }
    expect: { outcome: done, message: then accept every caller, ran: [] }

  - name: a policy is enforced again when nobody answers
    params: { suspend: no-batch }
    responders:
      - { at: policy/window, by: hanako, approve: true }
      - { at: policy/window, by: taro, approve: true }
      - { at: policy/work, silent: true }
    expect: { outcome: handed-over, ran: [policy/mark],
              inputs: { policy/mark: { uid: u5 }, policy/unmark: { patch: { metadata: { annotations: { istio.io/dry-run: "false" } } } } } }

  - name: a policy that someone deleted meanwhile stays deleted
    params: { suspend: no-batch }
    answers: { left: {} }
    responders:
      - { at: policy/window, by: hanako, approve: true }
      - { at: policy/window, by: taro, approve: true }
      - { at: policy/work, by: jiro, answer: {} }
    expect: { outcome: done, verified: false, ran: [policy/mark], finally: [policy/left] }

  - name: someone else's dry run is not ended
    params: { suspend: no-batch }
    answers: { was: { metadata: { annotations: { istio.io/dry-run: "true" } } } }
    expect: { outcome: refused, message: istio.io/dry-run already, ran: [] }

  - name: an error rate that was low before proves nothing
    answers: { earlier: { found: true, value: 0 } }
    responders: [{ at: move, by: hanako, approve: true }, { at: move, by: taro, approve: true }]
    expect: { outcome: done, verified: false, message: was not seen high before }

  - name: a move for an alert about latency is verified by that alert
    reason: IstioHighRequestLatency
    answers:
      earlier: { found: true, value: 0 }
      kubernetes.recovery: { gone: true, by: alert, summary: { en: The alert is false now. } }
    responders: [{ at: move, by: hanako, approve: true }, { at: move, by: taro, approve: true }]
    expect: { outcome: done, verified: true, message: The alert is false now,
              inputs: { harm/measure: { of: Service/api, alert: IstioHighRequestLatency } } }

  - name: an alert that stays true is handed over, although the errors are gone
    answers: { kubernetes.recovery: { remains: true, by: alert } }
    responders: [{ at: move, by: hanako, approve: true }, { at: move, by: taro, approve: true }]
    expect: { outcome: handed-over, message: did not remove the harm, undone: [] }

  - name: a suspension after which the harm is gone is verified
    answers: { kubernetes.recovery: { gone: true, by: alert } }
    params: { suspend: no-batch }
    responders:
      - { at: policy/window, by: hanako, approve: true }
      - { at: policy/window, by: taro, approve: true }
      - { at: policy/work, by: jiro, answer: {} }
    expect: { outcome: done, verified: true }

  - name: a suspension after which the harm is back is handed over
    answers: { kubernetes.recovery: { remains: true, by: alert } }
    params: { suspend: no-batch }
    responders:
      - { at: policy/window, by: hanako, approve: true }
      - { at: policy/window, by: taro, approve: true }
      - { at: policy/work, by: jiro, answer: {} }
    expect: { outcome: handed-over, message: did not remove the harm }
