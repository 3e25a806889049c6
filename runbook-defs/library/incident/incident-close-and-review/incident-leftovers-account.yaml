block: incident-leftovers-account
title: Find an incident's cleanup items in the account
summary: >-
  Searches for zonal shifts that anyone started during the incident, and for instances and queue consumers that the
  incident's runs have isolated, stopped or switched off.
parameters:
  runs: { type: list, of: string, max: 100, description: The ids of its runs }
  since: { type: timestamp, description: When it began }
steps:
  - on-failure: continue                  # what cannot be checked is listed, and the incident goes by its record
    parallel:
      - id: shifts
        title: Which zonal shifts are still on?
        when: target.account != ""
        action: aws.call
        with: { service: arc-zonal-shift, operation: ListZonalShifts, complete: true, params: { status: ACTIVE } }
        keep:
          left: >-
            result.items.filter(s, s.startTime >= params.since && s.shiftType != "PRACTICE_RUN")
            .map(s, "Zonal shift " + s.awayFrom + " " + s.resourceIdentifier)
        timeout: 1m
      - id: isolated
        title: Which instances are still isolated?
        when: params.runs.exists(r, r.startsWith("compromised-node-isolate:"))
        action: aws.call
        with: { service: ec2, operation: DescribeNetworkInterfaces, limit: 5000, complete: true,
                params: { filters: [{ name: group-name, values: ["tasuki-isolation-*"] }] } }
        keep: { left: 'distinct(result.networkInterfaces.map(n, "EC2 " + n.attachment.instanceId + " isolation"))' }
        timeout: 1m
      - id: stopped
        title: Which instances are still stopped?
        when: params.runs.exists(r, r.startsWith("cost-anomaly-contain:"))
        action: aws.call
        with:
          service: ec2
          operation: DescribeInstances
          limit: 5000
          complete: true
          params:
            filters:
              - { name: "tag:tasuki:stopped-by", values: "${params.runs}" }
              - { name: instance-state-name, values: [stopping, stopped] }
        keep: { left: 'flatten(result.reservations.map(r, r.instances.map(i, "EC2 " + i.instanceId + " stopped")))' }
        timeout: 1m
      - id: consumers
        title: Which consumers of queues are still off?
        when: params.runs.exists(r, r.startsWith("third-party-outage-degrade:"))
        action: aws.call
        with: { service: lambda, operation: ListEventSourceMappings, limit: 5000, complete: true }
        keep:
          left: >-
            result.eventSourceMappings.filter(m, m.state.startsWith("Disabl") && m.lastModified >= params.since)
            .map(m, "Lambda " + m.eventSourceArn + " Disabled")
        timeout: 1m
  - set:
      states: >-                          # by the action that leaves such an item: how the search for it ended
        {"arc-zonal-shift:StartZonalShift": state.shifts, "aws.ec2.isolate-instance": state.isolated,
        "ec2:StopInstances": state.stopped, "lambda:UpdateEventSourceMapping": state.consumers}
outputs:
  left: steps.shifts.left.orValue([]) + steps.isolated.left.orValue([]) + steps.stopped.left.orValue([]) + steps.consumers.left.orValue([])
  looked: sort(vars.states.filter(what, vars.states[what] == "done"))
  unread: sort(vars.states.filter(what, !(vars.states[what] in ["done", "skipped"])))
