runbook: mesh-traffic-recover
title: Move mesh traffic away from a destination that fails
category: service-mesh
owner: "@platform-sre"
summary: >-
  Reads the VirtualService or HTTPRoute of a Service. After approval, moves traffic to the healthy destination of the same rule:
  at once from a destination without Ready pods, or in steps of 10, 50 and 100 % from one that you specify. The weights stay, and
  Argo CD's auto-sync stays paused. Alternatively it restarts stale proxies or istiod, or suspends an AuthorizationPolicy for a
  while. Suspending a DENY policy allows more requests. Suspending an ALLOW policy allows every caller or, if another ALLOW
  policy remains, fewer. You must revert other changes to routes, EnvoyFilters and mesh revisions at their source.
symptoms: [503 no healthy upstream, canary returns errors, Istio or Linkerd 5xx, proxy configuration is stale]
# Changes: one of three things. By default, the weights of a route; it pauses Argo CD's auto-sync first (mesh-shift-in-steps.yaml).
#          With "restart", it restarts a Deployment (mesh-restart-proxies.yaml).
#          With "suspend", it turns an AuthorizationPolicy into a dry run for a while (mesh-policy-suspend.yaml).
# Asks:    for one approval before the change. During a suspension, a form lets a responder end it early.
# Refuses: "restart" together with "suspend"; a move that would more than double a load that it cannot size; a policy that
#          is not enforced. It hands over if the control plane is down, if Flux or a controller owns the route, or if there
#          is not exactly one route and one healthy destination. It is held if that destination has too few Ready pods, or
#          if a restart would leave too few.
target: cluster
max-duration: 1h
lock: mesh/${params.namespace}/${params.service}
premise:                                  # checked again after approval; if false, the run ends
  - mesh-route-fails: { namespace: "${params.namespace}", service: "${params.service}", from: "${params.from}",
                        restart: '${params.restart != "" || params.suspend != ""}' }    # these two do not depend on the route
parameters:
  namespace: { type: name, description: Its namespace }
  service: { type: name, description: The Service whose requests fail }
  from: { type: string, default: "", max: 320, description: The bad destination; empty for one without Ready pods }
  restart: { type: string, default: "", max: 253, description: A Deployment to restart instead of moving traffic }
  suspend: { type: string, default: "", max: 253, description: An AuthorizationPolicy of Istio to suspend instead }
  suspendFor: { type: duration, default: 30m, min: 5s, max: 2h, description: The maximum duration }
  pods: { type: int, optional: true, min: 1, max: 2000, description: Ready pods that the good destination needs }
  argoNamespace: { type: name, default: argocd, description: Where Argo CD runs }
  hold: { type: duration, default: 5m, min: 5s, max: 15m, description: How long to watch after each step }
  steady: { type: duration, default: 10m, min: 5s, max: 1h, description: "How long Istio's errors must stay under ${limits.errorPercent} %" }
limits:
  errorPercent: { type: number, default: 0.1, min: 0.01, max: 5,
                  description: The error rate in percent that the service must stay under after the change }
triggers:                                 # a rule has to keep the namespace and the service, as those in deploy/monitoring do
  - source: any
    when: alert.failure in ["mesh-errors", "mesh-denied", "mesh-latency"]
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", service: "${alert.object.service}" }
    start: propose
  - source: any
    when: alert.failure == "mesh-push"
    target: ${alert.object.cluster}
    with: { namespace: istio-system, service: istiod, restart: istiod }
    start: propose

steps:                                    # a false assert undoes and ends the run; a false guard or a late "within" holds the run
  - { id: single, assert: 'params.restart == "" || params.suspend == ""', message: Specify either "restart" or "suspend". }
  - { id: control, title: Is the mesh's control plane running?, run: mesh-plane-runs }
  - id: policy                            # needs approval, and ends the run
    title: Suspend an AuthorizationPolicy
    when: params.suspend != ""
    run: mesh-policy-suspend
    with: { namespace: "${params.namespace}", name: "${params.suspend}", period: "${params.suspendFor}" }
  - set:
      requests: >-                        # the labels of Istio's metric for requests to the service
        fill('reporter="source",destination_service_namespace="{0}",destination_service_name="{1}"', params.namespace, params.service)
  - set:
      errorRate: >-                       # a failed gRPC call has HTTP status 200
        fill('(sum(irate(istio_requests_total{{0},response_code=~"5.."}[2m])
        or irate(istio_requests_total{{0},grpc_response_status=~"2|4|12|13|14|15"}[2m])) or vector(0))
        / sum(irate(istio_requests_total{{0}}[2m]))', vars.requests)
  - id: earlier
    title: Read the error rate before the change
    action: prometheus.query
    with: { query: "${vars.errorRate}" }
    keep: { percent: "result.found ? double(int(result.value * 10000.0 + 0.5)) / 100.0 : 0.0" }
    on-failure: continue
    timeout: 30s
  - id: proxies                           # needs approval
    title: Restart a Deployment
    when: params.restart != ""
    run: mesh-restart-proxies
    with: { namespace: "${params.namespace}", name: "${params.restart}", steady: "${params.hold}" }
  - when: params.restart == ""
    steps:
      - id: route
        title: Where do the requests go?
        action: mesh.route
        with: { namespace: "${params.namespace}", service: "${params.service}" }
      - set:
          all: steps.route.destinations
          owner: steps.route.managedBy
          bad: 'steps.route.destinations.filter(d, d.weight > 0 && (params.from == "" ? d.ready == 0 : d.name == params.from))'
          shown: >-
            translated(steps.route.destinations.map(d, fill("{0} has weight {1} and {2} Ready pods", d.name, d.weight, d.ready)).join("; "))
      - id: unclear
        when: size(vars.bad) == 0
        finish:
          outcome: handed-over
          message: >-
            No bad destination was found for ${params.service}: ${listed(vars.shown.en, "it has no route")}. Check the errors by version
            and istioctl proxy-status; then start again with from=DESTINATION, restart=DEPLOYMENT or, for a 403, suspend=POLICY.
      - set:
          from: vars.bad[0].name
          healthy: distinct(vars.all.filter(d, d.ready > 0 && d.name != vars.bad[0].name).map(d, d.name))
          pods: params.pods.orValue(max([1, vars.bad[0].pods]))   # as many as the bad one has, Ready or not
      - set:                              # a healthy one that stands beside the bad one in each of its rules; none if two are bad
          good: vars.healthy.filter(name, vars.bad.all(b, b.name == vars.from && vars.all.exists(d, d.rule == b.rule && d.name == name)))
      - id: byHand
        when: size(vars.good) != 1 || size(steps.route.routes) > 1 || vars.owner.tool in ["flux", "controller"]
        finish:
          outcome: handed-over
          message: >-
            ${vars.from} fails in ${steps.route.routes.join(", ")}: ${vars.shown.en}. Change the route at its source.
            Tasuki needs one route, one healthy destination beside the bad one, and no Flux or controller. ${vars.owner.name}
      - set: { to: "vars.good[0]" }
      - id: finding
        when: run.mode == "diagnose"
        finish:
          outcome: done
          fix: Move the traffic to ${vars.to}
          finding:
            object: ${steps.route.routes[0]}
            cause: >-
              ${steps.route.routes[0]} sends traffic to ${vars.from}, which has ${counted(vars.bad[0].ready, "Ready pod")}
              (${vars.shown.en}).
            advice: It would move that traffic to ${vars.to}. Check whether that can take the load, and who changed the route.
            before: ${vars.from}
            after: ${vars.to}
      - id: sized                         # with no pods to compare, the good one's load may at most double
        assert: >-
          params.pods.hasValue() || vars.bad[0].pods > 0
          || vars.bad.all(b, vars.all.exists(g, g.rule == b.rule && g.name == vars.to && g.weight >= b.weight))
        message: The load of ${vars.to} would more than double (${vars.shown.en}). Start again with pods=N, the Ready pods that it needs.
      - id: sealed
        title: Save the weights as evidence
        evidence: Destinations and weights before the change
        action: mesh.route
        with: { namespace: "${params.namespace}", service: "${params.service}" }
        on-failure: continue
      - id: move
        title: Move the traffic
        gate: >-
          Move all traffic of ${vars.from} to ${vars.to}? Now ${vars.shown.en}.
          If Argo CD manages it, auto-sync is paused, and is restored without another approval once Git matches the cluster.
        guards:
          - mesh-has-room:
              { namespace: "${params.namespace}", service: "${params.service}", to: "${vars.to}", pods: "${vars.pods}" }
        steps:
          - id: pause
            title: Pause Argo CD's auto-sync
            when: vars.owner.tool == "argocd"
            action: argocd.pause-autosync
            with:
              application: ${vars.owner.name}
              namespace: '${vars.owner.namespace != "" ? vars.owner.namespace : params.argoNamespace}'
          - id: ends
            when: steps.pause.changed.orValue(false)
            run: autosync-pause-end
            with: { application: "${vars.owner.name}", namespace: "${listed(vars.owner.namespace, params.argoNamespace)}",
                    revision: '${steps.pause.revision.orValue("")}' }
          - id: traffic
            title: Change the weights
            run: mesh-shift-in-steps
            with: { namespace: "${params.namespace}", service: "${params.service}", route: "${steps.route.routes[0]}",
                    from: "${vars.from}", to: "${vars.to}", weights: "${vars.all.map(d, d.weight)}",
                    percents: "${vars.bad[0].ready == 0 ? [100] : [10, 50, 100]}", pods: "${vars.pods}",
                    hold: "${params.hold}", errorRate: "${vars.errorRate}" }
  - id: errors
    title: Istio's errors are gone, if Prometheus has them
    run: metric-stays-low
    with: { query: "${vars.errorRate}", below: "${limits.errorPercent / 100.0}", steady: "${params.steady}" }
  - id: harm                              # the harm may also be latency, refusals or failed pushes
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "Service/${params.service}", steady: "${params.steady}", ignore: [diagnosis] }
  - set: { fell: steps.errors.checked && steps.earlier.percent.orValue(0.0) >= limits.errorPercent }
  - set:
      gone: vars.fell || steps.harm.gone
      effect: >-
        translated(fill("The error rate was {0} %, and has stayed under {1} %.", steps.earlier.percent.orValue(0.0), limits.errorPercent))
  - id: unchecked
    when: "!vars.gone"
    finish:
      outcome: done
      verified: false
      message: >-
        The change is made${steps.errors.checked ? ", and the error rate is low, but was not seen high before" : ", but the error rate was NOT checked"}.
        ${steps.harm.summary.en}${params.restart == "" ? " Put the new weights into Git; a paused auto-sync is restored after that." : ""}
  - id: moved
    when: params.restart == ""
    finish:
      outcome: done
      verified: ${vars.gone}
      message: >-
        The traffic is moved. ${steps.harm.gone ? steps.harm.summary.en : vars.effect.en} Commit the new weights to Git; a paused
        auto-sync is restored after that.
  - id: restarted
    finish:
      outcome: done
      verified: ${vars.gone}
      message: "${params.restart} is restarted. ${steps.harm.gone ? steps.harm.summary.en : vars.effect.en} No route was changed."
