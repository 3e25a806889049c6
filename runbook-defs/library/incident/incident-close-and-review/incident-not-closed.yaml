guard: incident-not-closed
title: The run's incident is not closed yet
steps:
  - { id: incident, title: Read the incident, action: incident.get, with: { id: "${run.incident}" }, keep: { phase: result.phase } }
  - id: open
    assert: steps.incident.phase != "closed"
    message: ${run.incident} is closed already.
