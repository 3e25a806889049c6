runbook: record-passed-back
title: Shorten the lifetime of records
category: network
owner: "@platform-sre"
target: account
lock: zone
steps:
  - id: zone
    action: aws.call
    with: { service: route53, operation: ListResourceRecordSets, params: { hostedZoneId: Z1 } }
    keep: { records: "result.resourceRecordSets.filter(r, r.weight == 0)" }
  - set: { old: "steps.zone.records[0]" }
  - id: change
    gate: Shorten it?
    action: aws.call
    with:
      service: route53
      operation: ChangeResourceRecordSets
      params:
        hostedZoneId: Z1
        changeBatch:
          changes:
            - { action: DELETE, resourceRecordSet: "${vars.old}" }
            - { action: CREATE, resourceRecordSet: "${merge(vars.old, {'ttl': 0})}" }
    undo: { none: The short lifetime stays. }
  - id: spread
    action: aws.call
    with: { service: route53, operation: GetChange, params: { id: "${steps.change.changeInfo.id}" } }
    until: result.changeInfo.status == "INSYNC"
    within: 5m
