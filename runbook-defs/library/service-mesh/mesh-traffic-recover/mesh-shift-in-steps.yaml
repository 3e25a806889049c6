block: mesh-shift-in-steps
title: Move traffic in steps
summary: After each step the good destination must keep its pods for a while, and errors must not rise. An undo puts the first weights back.
parameters:
  namespace: { type: name, description: Its namespace }
  service: { type: name, description: The Service whose requests fail }
  route: { type: string, description: Kind and name of the route }
  from: { type: string, description: The destination that loses the traffic }
  to: { type: string, description: The destination that gets the traffic }
  weights: { type: list, of: int, max: 200, description: The weights before the first step }
  percents: { type: list, of: int, max: 5, description: The share that has been moved after each step }
  pods: { type: int, description: The Ready pods that it needs }
  hold: { type: duration, min: 5s, max: 15m, description: How long to watch after each step }
  errorRate: { type: text, max: 4000, description: PromQL for the share of requests that fail }
limits:
  errorRisePoints: { type: number, default: 1, min: 0.1, max: 10,
                     description: By how many percentage points the error rate may rise after a step }
steps:
  - id: baseline
    title: The error rate before the first step, if Prometheus has it
    when: size(params.percents) > 1
    action: prometheus.query
    with: { query: "${params.errorRate}" }
    timeout: 1m
    on-failure: continue
  - id: each
    foreach: { in: params.percents, as: percent, max: 5 }
    steps:
      - id: shift
        title: Move ${percent} % from ${params.from} to ${params.to}
        action: mesh.shift
        risk: dangerous
        with:
          { namespace: "${params.namespace}", route: "${params.route}", from: "${params.from}", to: "${params.to}",
            weights: "${params.weights}", percent: "${percent}" }
        undo:
          - id: restore
            title: Restore the first weights
            action: mesh.shift
            with:
              { namespace: "${input.namespace}", route: "${input.route}", from: "${input.from}", to: "${input.to}",
                weights: "${input.weights}", percent: 0 }
      - id: copes
        title: The weights stay, and ${params.to} keeps its pods
        action: mesh.route
        with: { namespace: "${params.namespace}", service: "${params.service}" }
        until: >-
          result.destinations.map(d, d.weight) == steps.shift.weights
          && result.destinations.exists(d, d.name == params.to && d.ready >= params.pods)
        status: ${listed(result.destinations.map(d, fill("{0} has weight {1} and {2} Ready pods", d.name, d.weight, d.ready)), "no route")}
        every: ${unlessBrief(params.hold, "20s")}
        stable: ${params.hold}
        within: ${params.hold + duration("5m")}
      - id: noWorse
        title: The error rate has not risen by more than ${limits.errorRisePoints} % of requests
        when: percent < 100 && steps.baseline.found.orValue(false)
        action: prometheus.query
        with: { query: "${params.errorRate}" }
        until: result.found && result.value <= steps.baseline.value.orValue(0.0) + limits.errorRisePoints / 100.0
        status: '${result.found ? string(double(int(result.value * 1000.0)) / 10.0) + " % of requests fail" : "Prometheus has no value"}'
        within: 1m                        # then the run is held
        on-failure: continue              # otherwise no run could start without Prometheus
      - { id: compared, assert: state.noWorse != "failed", message: Prometheus stopped answering., on-failure: hold }
