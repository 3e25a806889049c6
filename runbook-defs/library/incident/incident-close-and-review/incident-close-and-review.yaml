runbook: incident-close-and-review
title: Close an incident, and begin its review
category: incident
owner: "@platform-sre"
summary: >-
  Start it in a resolved incident. It waits until the incident has been resolved for a while, checks that its service has no
  alerts, and searches for cleanup items such as silences, cordons, quarantines, temporary access, zonal shifts and
  bypasses. It refuses to close while there is a cleanup item, an open run, a failed rollback or an open regulatory
  notification. Then it asks the incident commander for the cause, scope and prevention, opens a ticket for each action
  item, and closes the incident. You must sign the report yourself. It checks one cluster and its account, and removes
  nothing.
symptoms: [the incident is over, postmortem is due, what was left behind]
# Changes: nothing in the cluster or its account. It adds cleanup items, report fields and action items to the incident,
#          opens a ticket for each action item, and closes the incident.
# Asks:    the incident commander for the report fields that are missing (incident-report-fields.yaml). No approval.
# Refuses: outside an incident; unless the incident is resolved; while an alert of its service fires; and while it has a
#          cleanup item, an open run, a failed rollback or an open regulatory notification.
target: cluster
lock: incident/${run.incident}
premise:                                  # checked again after the answer; if false, the run ends
  - incident-not-closed
parameters:
  quiet: { type: duration, default: 30m, min: 1s, max: 24h, description: How long the incident must have been resolved }
  preventWithin: { type: duration, default: 30d, min: 1d, max: 365d, description: When the prevention is due }

preflight:
  - id: named
    assert: run.incident != ""
    message: This run belongs to no incident. Start it in the incident's channel, or with --incident.
  - { id: before, title: Read the incident, action: incident.get, with: { id: "${run.incident}" } }
  - id: resolved
    assert: steps.before.phase == "resolved" && steps.before.commander != ""
    message: ${run.incident} is ${steps.before.phase}. The incident commander has to set the phase to resolved first.
  - id: calm
    title: Wait until it has been resolved for ${params.quiet}
    when: run.mode == "execute"
    wait: ${steps.before.phaseSince + params.quiet}
  - id: alerts
    title: Does an alert of the service fire?
    when: steps.before.service != ""
    action: alertmanager.query
    with: { matchers: { service: "${steps.before.service}" }, silenced: true }
    keep: { names: result.names }
    timeout: 1m
    on-failure: continue                  # Alertmanager is optional
  - id: silent
    assert: size(steps.alerts.names.orValue([])) == 0
    message: 'Alerts of ${steps.before.service} still fire: ${steps.alerts.names.orValue([]).join(", ")}.'
  - id: look
    title: Search for cleanup items
    run: incident-look-around

decide:
  - set:
      elsewhere: steps.before.changedTargets.exists(t, !(t in [target.name, target.account, "none"]))
      language: 'steps.before.language == "ja" ? "ja" : "en"'    # the incident's, which may differ from the run's
      holdReview: translated("Hold the review")
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        Cleanup items: ${listed(steps.look.left, "nothing")}. Could not be checked: ${listed(steps.look.unread, "nothing")}.
        Other things that keep ${run.incident} open: ${size(steps.before.obstacles)}. Nothing was closed.

act:
  - id: found
    title: Add the cleanup items to the incident
    action: incident.found
    with:
      id: ${run.incident}
      actions: '${vars.elsewhere ? [] : steps.look.looked}'    # this check proves nothing about another cluster
      left: ${steps.look.left}
  - { id: incident, title: What keeps the incident open?, action: incident.get, with: { id: "${run.incident}" } }
  - id: blocked
    when: size(steps.incident.obstacles) > 0
    finish:
      outcome: refused
      message: >-
        ${run.incident} stays open. ${steps.incident.obstacles.join(". ")}. Revert each item, or settle it with proof, and start this
        again.
  - id: record
    title: Keep a record of the incident
    action: incident.get
    with: { id: "${run.incident}" }
    evidence: The incident before it was closed
    on-failure: continue                  # an installation may have no store for evidence
  - id: report
    title: Complete the report
    when: size(steps.incident.missingFields) > 0
    run: incident-report-fields
    with:
      commander: ${steps.incident.commander}
      missing: ${steps.incident.missingFields}
      detected: ${steps.incident.detected}
      due: ${steps.incident.phaseSince + params.preventWithin}
  - id: review
    title: Schedule the review
    when: steps.incident.review != "ticket" && !steps.incident.todos.exists(t, t.what.startsWith(run.incident + ":"))
    action: incident.todo
    with:
      id: ${run.incident}
      what: '${run.incident}: ${vars.holdReview[vars.language]} (${steps.incident.review})'
      owner: ${steps.incident.commander}
      due: ${steps.incident.reviewDue}
  - { id: planned, title: Read the action items, action: incident.get, with: { id: "${run.incident}" } }
  - id: tickets
    title: A ticket for each action item
    when: steps.planned.project != ""
    foreach: { in: 'steps.planned.todos.filter(t, t.ticket == "")', as: item }
    steps:
      - id: ticket
        title: Open the ticket of action item ${item.number}
        action: ticket.create
        with:
          key: ${run.incident}/${item.number}
          project: ${steps.planned.project}
          title: ${item.what}
          body: "${run.incident}: ${steps.planned.title}\n${item.owner}\n${steps.planned.ticket}"
          labels: [prevention]
          due: ${item.due}
        on-failure: continue              # the incident reminds of the action item also without one
      - id: linked
        title: Record the ticket in the incident
        when: steps.ticket.id.hasValue()
        action: incident.update
        with: { op: todo-ticket, id: "${run.incident}", subject: "${string(item.number)}", text: "${steps.ticket.id.orValue('')}" }
  - id: close
    title: Close ${run.incident}
    action: incident.update
    with: { op: close, id: "${run.incident}" }
  - id: closed
    finish:
      outcome: done
      message: >-
        ${run.incident} is closed.${size(steps.look.unread) == 0 ? "" : " Could not be checked: " + steps.look.unread.join(", ") + "."}
        Read the report with "tasuki incident report ${run.incident}", and sign it.
