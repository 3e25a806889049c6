test: load-balancer-recover
given:
  params: { loadBalancer: shop, steady: 5s }
  answers:
    aws.elb.diagnose:
      causes: [outliers, target-errors]
      targetGroup: arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/api/73e2d6bc24d8a067
      outliers: [ { id: i-0a, port: 8080 } ]
      measured: true
      errorPercent: 24
    before: {}
    inForce: {}
    instance: {}
    calm: [ { measured: true, errorPercent: 12 }, { measured: true, errorPercent: 0.2 } ]
  responders: [ { at: deregister, by: hanako, approve: true } ]
cases:
  - name: diagnose names the target
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: would deregister i-0a }
  - name: the target that fails requests is deregistered
    expect:
      outcome: done
      ran: [deregister]
      states: { tracks.0/track: done }
      message: 0.2 % of requests fail now
      inputs: { deregister: { params: { targets: [ { id: i-0a, port: 8080 } ] } } }
  - name: no data is no recovery, and an undo registers the target again
    answers: { calm: { measured: false } }
    more-responders: [ { at: calm, by: taro, choose: undo, reason: no help } ]
    expect: { outcome: failed, undone: [deregister] }
  - name: a target that recovers during the approval stays
    answers: { targets-stand-out/latest: [ { outliers: [ { id: i-0a, port: 8080 } ] }, {} ] }
    expect: { outcome: no-action, ran: [] }
  - name: a failing health check is handed over with its instructions
    answers: { lb: { causes: [health-check-status], finding: { en: The health check asks for /healthz and expects 200. } } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: asks for /healthz }
  - name: an alarm gives the load balancer and its target group
    alert: { source: cloudwatch, name: unhealthy, account: "111122223333",
             labels: { namespace: AWS/ApplicationELB, metric: UnHealthyHostCount, LoadBalancer: app/shop/50dc, TargetGroup: targetgroup/api/73e2 } }
    expect: { starts: { start: propose, params: { loadBalancer: app/shop/50dc, targetGroup: targetgroup/api/73e2 } } }
  - name: a monitor of Datadog starts it too
    alert: { source: datadog, name: 5xx, account: "111122223333",
             labels: { query: "sum(last_5m):sum:aws.applicationelb.httpcode_elb_5xx{*} by {loadbalancer} > 10", loadbalancer: app/shop/50dc } }
    expect: { starts: { params: { loadBalancer: app/shop/50dc } } }
  - name: a Classic Load Balancer starts nothing here
    alert: { source: cloudwatch, name: unhealthy, account: "111122223333",
             labels: { namespace: AWS/ELB, metric: UnHealthyHostCount, LoadBalancerName: old } }
    expect: { starts: false }
