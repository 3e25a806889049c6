runbook: ask-somebody
title: Ask whoever is named
category: triage
owner: "@sre"
target: none
parameters:
  commander: { type: person }
steps:
  - id: say
    ask:
      text: How does it look?
      who: ["${params.commander}"]
      fields:
        words: { type: string }
outputs:
  words: steps.say.words
