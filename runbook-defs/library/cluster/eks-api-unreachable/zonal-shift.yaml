block: zonal-shift
title: Shift traffic away from an availability zone for some hours after approval
summary: >-
  For an EKS cluster or a load balancer on which zonal shift is enabled. EKS cordons the zone's nodes and takes their pods
  out of Services; it evicts nothing, and does not move the control plane. The shift ends by itself, or by an undo.
parameters:
  resource: { type: string, max: 1024, description: Its ARN }
  zone: { type: string, description: "The id of the zone, such as apne1-az1" }
  hours: { type: int, min: 1, max: 72, description: When the shift ends by itself }
steps:
  - id: managed
    action: aws.call
    with: { service: arc-zonal-shift, operation: GetManagedResource, params: { resourceIdentifier: "${params.resource}" } }
    keep:
      left: >-
        result.zonalShifts.filter(s, s.appliedStatus == "APPLIED").map(s, s.awayFrom)
        + result.autoshifts.filter(s, s.appliedStatus == "APPLIED").map(s, s.awayFrom)
    on-failure: continue
  - id: enabled
    assert: steps.managed.hasValue()
    message: Zonal shift is not enabled on ${params.resource}, or Tasuki may not read it.
  - id: alone
    assert: size(steps.managed.left.orValue([])) == 0
    message: Traffic is kept out of ${steps.managed.left.orValue([]).join(", ")} already. Only one zone can be shifted at a time.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Move traffic out of ${params.zone}
      message: >-
        No zonal shift is active. It would move the traffic of ${params.resource} out of ${params.zone} for ${counted(params.hours,
        "hour")}. Check whether the other zones can carry all of it, and what runs only in that zone.
  - id: shift
    title: Move traffic out of ${params.zone}
    gate: >-
      Move the traffic of ${params.resource} out of ${params.zone} for ${counted(params.hours, "hour")}? The other zones must carry
      all of it, and what runs only in that zone becomes unreachable. Tasuki has checked neither.
    lock: zones/${params.resource}
    action: aws.call
    with:
      service: arc-zonal-shift
      operation: StartZonalShift
      params: { resourceIdentifier: "${params.resource}", awayFrom: "${params.zone}", expiresIn: "${params.hours}h",
                comment: "Tasuki, ${run.started}" }
    undo:
      - id: cancel
        title: Let traffic into the zone again
        when: steps.shift.hasValue()
        action: aws.call
        with: { service: arc-zonal-shift, operation: CancelZonalShift, params: { zonalShiftId: "${steps.shift.zonalShiftId.value()}" } }
  - id: applied
    title: The shift is in effect
    action: aws.call
    with: { service: arc-zonal-shift, operation: GetManagedResource, params: { resourceIdentifier: "${params.resource}" } }
    until: result.zonalShifts.exists(s, s.zonalShiftId == steps.shift.zonalShiftId && s.appliedStatus == "APPLIED")
    status: >-
      the shift is ${listed(result.zonalShifts.filter(s, s.zonalShiftId == steps.shift.zonalShiftId).map(s, s.appliedStatus), "not listed
      yet")}
    every: 5s
    within: 5m
