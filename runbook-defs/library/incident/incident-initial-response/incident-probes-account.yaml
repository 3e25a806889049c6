block: incident-probes-account
title: Quick probes of databases, the audit trail, threats and alarms
parameters:
  category: { type: string, max: 20, description: One of the 14 categories or all }
steps:
  - set:
      alarms: >-                          # by the namespace of an alarm: its category, its runbook, and the parameter for its resource
        {"AWS/DynamoDB": {"category": "database", "runbook": "nosql-capacity-recover", "parameter": "table"},
        "AWS/ElastiCache": {"category": "database", "runbook": "nosql-capacity-recover", "parameter": "cacheNode"},
        "AWS/ApiGateway": {"category": "external-services", "runbook": "api-gateway-recover", "parameter": "api"},
        "AWS/WAFV2": {"category": "external-services", "runbook": "edge-attack-mitigate", "parameter": "webAcl"},
        "AWS/SQS": {"category": "external-services", "runbook": "third-party-outage-degrade", "parameter": "deadLetters"},
        "AWS/Lambda": {"category": "batch", "runbook": "lambda-failure-recover", "parameter": "name"},
        "AWS/Events": {"category": "batch", "runbook": "schedule-and-event-recover", "parameter": "name"},
        "AWS/Usage": {"category": "cost-and-quota", "runbook": "quota-raise", "parameter": "service"},
        "AWS/Billing": {"category": "cost-and-quota", "runbook": "cost-anomaly-contain", "parameter": ""}}
      planned: >-                         # states of a database that someone asked for; a failover does not help
        "^(available|backing-up|creating|modifying|starting|stop|delet|renaming|upgrading|maintenance|moving|converting|resetting"
        + "|configuring|storage-(config|init|optim))"
  - on-failure: continue
    parallel:
      - id: databases
        title: Which databases are not available?
        when: params.category in ["all", "database"]
        action: aws.call
        with: { service: rds, operation: DescribeDBInstances, limit: 1000 }
        keep:
          cut: result.truncated
          down: >-
            take(result.dbInstances.filter(d, !d.dbInstanceStatus.matches(vars.planned)), 3)
            .map(d, {"name": d.dbInstanceIdentifier, "status": d.dbInstanceStatus, "cluster": d.dbClusterIdentifier})
        timeout: 1m
      - id: alarms
        title: Which CloudWatch alarms are firing?
        when: params.category in ["all", "database", "external-services", "batch", "cost-and-quota"]
        action: aws.alarms
        keep:
          cut: result.truncated
          known: >-
            take(result.alarms.filter(a, a.namespace in vars.alarms && params.category in ["all", vars.alarms[a.namespace].category]), 5)
          others: take(result.alarms.filter(a, params.category == "all" && !(a.namespace in vars.alarms)), 5).map(a, a.name)
          count: size(result.alarms.filter(a, params.category in ["all", vars.alarms[?a.namespace].?category.orValue("")]))
        timeout: 1m
      - when: params.category in ["all", "audit-trail"]
        steps:
          - id: trails
            title: Which trails are there?
            action: aws.call
            with: { service: cloudtrail, operation: DescribeTrails }
            keep: { arns: "take(result.trailList, 20).map(t, t.trailARN)", cut: size(result.trailList) > 20 }
            timeout: 1m
          - id: eachTrail
            title: Do the trails deliver?
            foreach: { in: "steps.trails.arns.orValue([])", as: arn, at-most: 5 }
            steps:
              - id: trail
                title: Does ${arn} deliver?
                action: aws.call
                with: { service: cloudtrail, operation: GetTrailStatus, params: { name: "${arn}" } }
                keep:
                  fault: '!result.isLogging ? "STOPPED" : result.latestDeliveryError'
                  lately: '!result.isLogging && result.stopLoggingTime > now - duration("24h")'
                timeout: 1m
      - id: recorders
        title: Does AWS Config record?
        when: params.category in ["all", "audit-trail"]
        action: aws.call
        with: { service: config, operation: DescribeConfigurationRecorderStatus }
        keep:
          hits: >-
            result.configurationRecordersStatus.filter(r, !r.recording)
            .map(r, ["Config " + r.name + " STOPPED", "cloud-audit-restore recorder=" + r.name])
        timeout: 1m
      - when: params.category in ["all", "security"]
        steps:
          - id: detectors
            title: Is GuardDuty on?
            action: aws.call
            with: { service: guardduty, operation: ListDetectors, complete: true }
            keep: { ids: result.detectorIds }
            timeout: 1m
          - id: threats
            title: Has GuardDuty found something severe within a day?
            when: size(steps.detectors.ids.orValue([])) > 0
            action: aws.call
            with:
              service: guardduty
              operation: ListFindings
              params:
                detectorId: ${steps.detectors.ids.orValue([])[0]}
                findingCriteria:
                  criterion:
                    severity: { greaterThanOrEqual: 7 }
                    updatedAt: { greaterThanOrEqual: "${(int(run.started) - 86400) * 1000}" }
                    service.archived: { equalsValue: ["false"] }
            keep: { count: 'string(size(result.findingIds)) + (result.truncated ? "+" : "")' }
            timeout: 1m
  - set:
      trails: steps.eachTrail.orValue([])
      allTrailsRead: '!steps.trails.cut.orValue(false) && steps.eachTrail.orValue([]).all(t, t.steps.trail.fault.hasValue())'
      alarmCount: steps.alarms.count.orValue(0)
      threatCount: steps.threats.count.orValue("0")
  - set:
      brokenTrails: >-
        vars.trails.map(t, {"arn": t.item, "fault": t.steps.trail.fault.orValue("")}).filter(t, t.fault != "")
      partly: >-                          # which probes have read only a part
        {"RDS": steps.databases.cut.orValue(false), "CloudWatch": steps.alarms.cut.orValue(false),
        "CloudTrail": !vars.allTrailsRead, "GuardDuty": state.detectors == "done" && state.threats != "done"}
      states: >-
        {"RDS": state.databases, "CloudWatch": state.alarms, "Config": state.recorders, "CloudTrail": state.trails, "GuardDuty": state.detectors}
  - set:                                  # each hit is [finding, runbook with its parameters]
      ofDatabases: >-
        steps.databases.down.orValue([]).map(d, [fill("RDS {0} {1}", d.name, d.status),
        d.cluster == "" ? "db-failover kind=instance database=" + d.name : "db-failover database=" + d.cluster])
      ofThreats: 'vars.threatCount == "0" ? [] : [["GuardDuty HIGH " + vars.threatCount, ""]]'
      noTrail: 'state.trails == "done" && size(vars.trails) == 0 ? [["CloudTrail NO TRAIL", ""]] : []'
      ofTrails: >-
        vars.brokenTrails.map(t, [fill("CloudTrail {0} {1}", t.arn.split("/")[?1].orValue(t.arn), t.fault), "cloud-audit-restore trail=" + t.arn])
      ofKnownAlarms: >-
        steps.alarms.known.orValue([]).map(a, cel.bind(to, vars.alarms[a.namespace],
        ["Alarm " + a.name, to.runbook + (a.resource == "" ? "" : " " + to.parameter + "=" + a.resource)]))
      ofOtherAlarms: steps.alarms.others.orValue([]).map(name, ["Alarm " + name, ""])
  - set:                                  # five by name, after their number if there are more
      ofAlarms: >-
        (vars.alarmCount > 5 ? [[fill("CloudWatch ALARM {0}", vars.alarmCount), ""]] : [])
        + take(vars.ofKnownAlarms + vars.ofOtherAlarms, 5)
outputs:
  hits: vars.ofDatabases + vars.ofThreats + vars.noTrail + vars.ofTrails + steps.recorders.hits.orValue([]) + vars.ofAlarms
  unaudited: vars.trails.exists(t, t.steps.trail.lately.orValue(false))
  unread: sort(vars.states.filter(name, vars.states[name] in ["failed", "timed-out"] || vars.partly[?name].orValue(false)))
