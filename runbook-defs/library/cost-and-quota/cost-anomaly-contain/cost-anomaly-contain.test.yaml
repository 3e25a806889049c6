test: cost-anomaly-contain
given:
  answers:
    cost/anomalies:
      anomalies:
        - { anomalyId: planned, feedback: PLANNED_ACTIVITY, impact: { totalImpact: 9000 } }
        - { anomalyId: small, impact: { totalImpact: 3 } }
        - { anomalyId: gpu, anomalyStartDate: "2026-01-04T00:00:00Z", impact: { totalImpact: 812.4 },
            rootCauses: [ { region: eu-west-1, usageType: "EU-BoxUsage:p3.8xlarge" } ] }
    later/anomalies: { anomalies: [ { anomalyId: gpu, anomalyEndDate: "2026-01-05T00:00:00Z" } ] }
    running:
      reservations:
        - instances:
            - { instanceId: i-test, instanceType: p3.8xlarge, launchTime: now-1d, rootDeviceType: ebs,
                networkInterfaces: [ { attachment: { deviceIndex: 0, attachTime: now-1d } } ] }
            - { instanceId: i-restarted, launchTime: now, rootDeviceType: ebs,
                networkInterfaces: [ { attachment: { deviceIndex: 1, attachTime: now } },
                                     { attachment: { deviceIndex: 0, attachTime: now-90d } } ] }
            - { instanceId: i-old, launchTime: now-9d, rootDeviceType: ebs }
            - { instanceId: i-spot, launchTime: now, rootDeviceType: ebs, instanceLifecycle: spot }
            - { instanceId: i-prod, launchTime: now, rootDeviceType: ebs,
                tags: [ { key: Environment, value: Production } ] }
            - { instanceId: i-node, launchTime: now, rootDeviceType: ebs, tags: [ { key: karpenter.sh/nodepool } ] }
            - { instanceId: i-web, launchTime: now, rootDeviceType: ebs,
                tags: [ { key: "aws:autoscaling:groupName", value: web } ] }
    detectors: { detectorIds: [d1] }
    threats: {}
    stopped: {}
    inForce: {}
    sizes: { autoScalingGroups: [ { desiredCapacity: 12, maxSize: 100 } ] }
    capped: { autoScalingGroups: [ { maxSize: 12 } ] }
cases:
  - name: diagnose names what it would stop, and changes nothing
    mode: diagnose
    expect: { outcome: done, ran: [], asked: [], message: "stop i-test p3.8xlarge, and leave 5 other" }
  - name: only the forgotten instance is stopped, in the region of the anomaly
    responders: [ { at: contain, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [tag, stop], states: { track: done },
              inputs: { stop: { region: eu-west-1, params: { instanceIds: [i-test] } } } }
  - name: naming a production instance does not stop it
    params: { only: [i-prod] }
    expect: { outcome: handed-over, ran: [], message: "could cap: web." }
  - name: instances under attack are kept as evidence
    answers: { threats: { findingIds: [f1] } }
    expect: { outcome: refused, ran: [], message: destroy evidence }
  - name: a finding on the fifty-first instance counts too
    answers:
      running:
        reservations:
          - instances: [
              { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now },
              { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now },
              { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now },
              { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now },
              { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now },
              { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now },
              { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now },
              { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now },
              { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now },
              { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now }, { launchTime: now },
              { instanceId: i-miner, launchTime: now, rootDeviceType: ebs } ]
      suspects/batches.1/threats: { findingIds: [f1] }
    expect: { outcome: refused, ran: [], message: has 1 severe }
  - name: findings that cannot be read rule no attack out
    mode: diagnose
    answers: { threats: { error: denied } }
    expect: { outcome: done, message: an attack is not ruled out }
  - name: a group is capped, and an anomaly that goes on is handed over
    params: { only: [], group: web }
    answers: { later/anomalies: { anomalies: [ { anomalyId: gpu, anomalyEndDate: "2026-01-07" } ] } }
    responders: [ { at: cap/lower, by: hanako, approve: true } ]
    expect: { outcome: handed-over, ran: [cap/lower], states: { cap/track: done }, inputs: { cap/lower: { params: { maxSize: 12 } } } }
  - name: a group that was at its maximum already has no measure to track
    params: { only: [], group: web }
    answers: { sizes: { autoScalingGroups: [ { desiredCapacity: 12, maxSize: 12 } ] } }
    responders: [ { at: cap/lower, by: hanako, approve: true } ]
    expect: { outcome: done, states: { cap/track: skipped } }
  - name: an undo starts the instance, removes the tag and lifts the cap
    params: { group: web }
    answers: { stopped: { error: denied } }
    responders:
      - { at: cap/lower, by: hanako, approve: true }
      - { at: contain, by: hanako, approve: true }
      - { at: stopped, by: taro, choose: undo, reason: it is needed }
      - { at: stop/undo, by: taro, choose: retry, reason: start it }
    expect:
      outcome: failed
      inputs:
        stop/undo: { operation: StartInstances, region: eu-west-1, params: { instanceIds: [i-test] } }
        tag/undo/untag: { params: { resources: [i-test] } }
        cap/lower/undo/raise: { params: { maxSize: 100 } }
  - name: planned cost is left alone
    params: { anomaly: planned }
    expect: { outcome: no-action, ran: [] }
  - name: someone calls it planned before approval
    answers:
      cost-unexplained/cost/anomalies:
        - { anomalies: [ { anomalyId: gpu } ] }
        - { anomalies: [ { anomalyId: gpu, feedback: PLANNED_ACTIVITY } ] }
    responders: [ { at: contain, by: hanako, approve: true } ]
    expect: { outcome: no-action, message: as expected, ran: [] }
  - name: without GuardDuty a responder decides
    answers: { detectors: { error: denied } }
    responders: [ { at: contain, by: hanako, approve: true } ]
    expect: { outcome: done, asked: [contain], ran: [tag, stop] }
  - name: the group of a managed node group is not capped
    params: { group: web }
    answers: { sizes: { autoScalingGroups: [ { tags: [ { key: "eks:nodegroup-name" } ] } ] } }
    expect: { outcome: refused, ran: [], message: "EKS manages it" }
  - name: more than 20 instances are too many for one approval request
    answers:
      running:
        reservations:
          - instances:
              - { instanceId: i-1, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-2, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-3, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-4, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-5, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-6, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-7, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-8, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-9, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-10, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-11, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-12, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-13, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-14, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-15, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-16, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-17, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-18, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-19, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-20, launchTime: now, rootDeviceType: ebs }
              - { instanceId: i-21, launchTime: now, rootDeviceType: ebs }
    expect: { outcome: refused, ran: [], message: "21 instances were found" }
  - name: an anomaly proposes it
    alert: { source: eventbridge, name: Anomaly Detected, account: "111122223333", labels: { source: aws.ce },
             detail: { anomalyId: gpu } }
    expect: { starts: { start: propose, params: { anomaly: gpu } } }
  - name: a billing alarm is diagnosed
    alert: { source: cloudwatch, name: bill, account: "111122223333", labels: { metric: EstimatedCharges } }
    expect: { starts: { start: diagnose } }
  - name: so is a budget that is exceeded
    alert: { source: sns, name: "AWS Budgets: monthly has exceeded your alert threshold", account: "111122223333" }
    expect: { starts: { start: diagnose } }
  - name: diagnose says that it would mark the cost as planned
    mode: diagnose
    params: { planned: true }
    expect: { outcome: done, ran: [], message: "812 USD more than expected since 2026-01-04. It would mark" }
  - name: cost that is expected is marked, and nothing is stopped
    params: { planned: true }
    responders: [ { at: meant/feedback, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [meant/feedback], inputs: { meant/feedback: { params: { anomalyId: gpu } } } }
