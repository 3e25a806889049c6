runbook: load-balancer-recover
title: Find why a load balancer has unhealthy targets or returns 5xx
category: network
owner: "@platform-sre"
summary: >-
  For Application and Network Load Balancers. Reads why each target fails its health check, and whether the 5xx come from the
  targets or from the load balancer itself. If a few targets pass the health check but return most of the errors, it deregisters
  them after approval, at most a third of the healthy ones, and watches the error rate. Other causes are handed over with
  instructions. It leaves target groups of Kubernetes alone, whose controller would register the targets again, and names
  their namespace for workload-diagnose.
symptoms:
  - ALB target group has unhealthy hosts
  - load balancer returns 502, 503 or 504
  - targets fail their health checks
target: account
region: ${params.region}
lock: load-balancer/${params.loadBalancer}
premise:
  - targets-stand-out: { loadBalancer: "${params.loadBalancer}", targetGroup: "${params.targetGroup}" }
parameters:
  loadBalancer: { type: string, max: 255, description: "Its name or ARN, or app/NAME/ID as CloudWatch has it" }
  targetGroup: { type: string, default: "", max: 255, description: Only this target group; empty for all }
  normal: { type: number, default: 1, min: 0, max: 50, description: The percentage of 5xx that is normal }
  steady: { type: duration, default: 5m, min: 5s, max: 30m, description: How long the error rate must stay normal }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
triggers:
  - source: any                           # the name of a Classic Load Balancer has no slash
    when: alert.failure in ["targets-unhealthy", "load-balancer-errors", "load-balancer-slow"] && alert.object.resource.contains("/")
    target: ${alert.object.account}
    with:
      loadBalancer: ${alert.object.resource}
      targetGroup: ${alert.labels.?TargetGroup.or(alert.labels.?targetgroup)}
      region: ${alert.object.?region}
    start: propose

preflight:
  - id: lb
    title: Read the health of the targets, and count the errors
    action: aws.elb.diagnose
    with: { loadBalancer: "${params.loadBalancer}", targetGroup: "${params.targetGroup}", normal: "${params.normal}" }

decide:
  - id: manual
    when: size(steps.lb.outliers) == 0
    finish: { outcome: handed-over, finding: true }
  - set: { names: "steps.lb.outliers.map(t, t.id)" }
  - id: finding
    when: run.mode == "diagnose"
    finish: { fix: 'Deregister ${vars.names.join(", ")}',
              outcome: done, finding: true, message: 'This run would deregister ${vars.names.join(", ")}.' }

protect:
  - id: before
    action: aws.call
    with: { service: elbv2, operation: DescribeTargetHealth, params: { targetGroupArn: "${steps.lb.targetGroup}" } }
    keep: { count: size(result.targetHealthDescriptions) }
    evidence: The targets before any is deregistered

act:
  - id: deregister
    title: Deregister ${vars.names.join(", ")}
    gate: >-
      Deregister ${vars.names.join(", ")}? Open requests may finish, and the other targets take the load. An Auto Scaling group
      or ECS service may then replace what was deregistered.
    guards:
      - targets-stand-out: { loadBalancer: "${params.loadBalancer}", targetGroup: "${steps.lb.targetGroup}", targets: "${vars.names}" }
    action: aws.call
    with:
      service: elbv2
      operation: DeregisterTargets
      params: { targetGroupArn: "${steps.lb.targetGroup}", targets: '${steps.lb.outliers.map(t, {"id": t.id, "port": t.port})}' }
    undo:
      - id: register
        title: Register them again
        action: aws.call
        with:
          service: elbv2
          operation: RegisterTargets
          params: { targetGroupArn: "${steps.lb.targetGroup}", targets: '${steps.lb.outliers.map(t, {"id": t.id, "port": t.port})}' }
  - id: tracks
    title: Track the deregistered targets
    when: run.mode == "execute"
    foreach: { in: steps.lb.outliers, as: outlier }
    steps:
      - id: track                         # stays open until the measure has ended
        run: target-removal-track
        wait: false
        with: { targetGroup: "${steps.lb.targetGroup}", id: "${outlier.id}", port: "${outlier.port}" }
        on-failure: continue

verify:
  - id: calm
    title: The error rate is back to normal
    action: aws.elb.diagnose
    with: { loadBalancer: "${params.loadBalancer}", targetGroup: "${steps.lb.targetGroup}", normal: "${params.normal}" }
    until: result.measured && result.errorPercent <= params.normal && !("balancer-errors" in result.causes)
    status: ${result.finding.en}
    every: ${min([params.steady, duration("1m")])}
    stable: ${params.steady}
    within: ${params.steady + duration("15m")}
  - id: done
    finish:
      outcome: done
      message: >-
        ${steps.calm.errorPercent} % of requests fail now. Still deregistered: ${vars.names.join(", ")}. Read their logs, then replace
        them or register them again with aws elbv2 register-targets.
