block: incident-report-fields
title: Ask for the report fields that only responders know
summary: A field that is filled in already keeps its text, unless a new one is given.
parameters:
  commander: { type: person, description: The user to ask }
  missing: { type: list, of: string, description: The fields that the report lacks }
  detected: { type: timestamp, description: When the problem was noticed }
  due: { type: timestamp, description: When the prevention is due }
steps:
  - id: facts
    title: Describe the incident
    ask:
      text: 'The report of ${run.incident} still lacks: ${params.missing.join(", ")}. Describe what failed, without blame.'
      who: ["${params.commander}"]
      fields:
        occurred: { type: timestamp, default: "${params.detected}", description: When the problem began }
        cause: { type: text, default: "", description: The cause and contributing factors }
        scope: { type: text, default: "", description: "Who and what was affected, and for how long" }
        prevention: { type: text, default: "", description: "How to prevent a recurrence, one item per line" }
  - set:
      given: >-
        {"occurred": "occurred" in params.missing ? string(steps.facts.occurred) : "", "cause": steps.facts.cause, "scope": steps.facts.scope}
  - id: fields
    title: Fill in the report
    foreach: { in: 'sort(vars.given.filter(name, vars.given[name].trim() != ""))', as: name }
    steps:
      - id: field
        title: Fill in ${name}
        action: incident.update
        with: { op: field, id: "${run.incident}", subject: "${name}", text: "${vars.given[name]}" }
  - id: todos
    title: Add the action items
    foreach: { in: 'steps.facts.prevention.split("\n").map(line, line.trim()).filter(line, line != "")', as: what }
    steps:
      - id: todo
        title: Add the action item
        action: incident.todo
        with: { id: "${run.incident}", what: "${what}", owner: "${steps.facts.by}", due: "${params.due}" }
