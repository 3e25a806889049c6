runbook: incident-close-and-review
title: Close an incident, and begin its review
category: incident
owner: "@platform-sre"
summary: >-
  Start it in a resolved incident. Waits until that has been resolved for a while, checks that its service has no alert, and
  looks for what was left behind, such as silences, cordons, quarantines, access, zonal shifts and bypasses. While any is
  left, or a run, a debt or an outside report is open, it refuses.
  Then it asks the commander for cause, scope and prevention, opens a ticket for each
  todo, and closes the incident. Signing the report is left to a person. It looks at one cluster
  and its account, and removes nothing.
symptoms: [the incident is over, postmortem is due, what was left behind]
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
    message: ${run.incident} is ${steps.before.phase}. Its commander has to set the phase to resolved first.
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
    title: Look for what was left behind
    run: incident-look-around

decide:
  - set:
      elsewhere: steps.before.changedTargets.exists(t, !(t in [target.name, target.account, "none"]))
      ja: steps.before.language == "ja"
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        Left behind: ${listed(steps.look.left, "nothing")}. Could not be looked for: ${listed(steps.look.unread, "nothing")}.
        Other things that keep ${run.incident} open: ${size(steps.before.obstacles)}. Nothing was closed.

act:
  - id: found
    title: Tell the incident what is left
    action: incident.found
    with:
      id: ${run.incident}
      actions: '${vars.elsewhere ? [] : steps.look.looked}'    # this look proves nothing about another cluster
      left: ${steps.look.left}
  - { id: incident, title: What keeps it open?, action: incident.get, with: { id: "${run.incident}" } }
  - id: blocked
    when: size(steps.incident.obstacles) > 0
    finish:
      outcome: refused
      message: >-
        ${run.incident} stays open. ${steps.incident.obstacles.join(". ")}. Put it back, or settle it with a proof, and start this again.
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
    title: Have the review held
    when: steps.incident.review != "ticket" && !steps.incident.todos.exists(t, t.what.startsWith(run.incident))
    action: incident.todo
    with:
      id: ${run.incident}
      what: '${run.incident}: ${vars.ja ? "振り返りを実施する" : "Hold the review"} (${steps.incident.review})'
      owner: ${steps.incident.commander}
      due: ${steps.incident.reviewDue}
  - { id: planned, title: Read the todos, action: incident.get, with: { id: "${run.incident}" } }
  - id: tickets
    title: A ticket for each todo
    when: steps.planned.project != ""
    foreach: { in: 'steps.planned.todos.filter(t, t.ticket == "")', as: todo }
    steps:
      - id: ticket
        title: Open the ticket of todo ${todo.number}
        action: ticket.create
        with:
          key: ${run.incident}/${todo.number}
          project: ${steps.planned.project}
          title: ${todo.what}
          body: "${run.incident}: ${steps.planned.title}\n${todo.owner}\n${steps.planned.ticket}"
          labels: [prevention]
          due: ${todo.due}
        on-failure: continue              # the incident reminds of the todo also without one
      - id: linked
        title: Tell the incident its ticket
        when: steps.ticket.id.hasValue()
        action: incident.update
        with: { op: todo-ticket, id: "${run.incident}", subject: "${string(todo.number)}", text: "${steps.ticket.id.orValue('')}" }
  - id: close
    title: Close ${run.incident}
    action: incident.update
    with: { op: close, id: "${run.incident}" }
  - id: closed
    finish:
      outcome: done
      message: >-
        ${run.incident} is closed.${size(steps.look.unread) == 0 ? "" : " Could not be looked for: " + steps.look.unread.join(", ") + "."}
        Read the report with "tasuki incident report ${run.incident}", and sign it.
