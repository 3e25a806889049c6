block: measure-remind
title: Remind the owner of a temporary measure
summary: >-
  Reminds the target's owner daily for a week, and then weekly for twelve weeks. It pages nobody, and goes on if Slack fails.
  Run it beside the step that waits for the end of the measure. A run that does not execute ends here.
parameters:
  text: { type: text, max: 1000, description: "What is temporary, and how to end it" }
  ja: { type: text, default: "", max: 1000, description: The same in Japanese }
steps:
  - id: idle
    when: run.mode != "execute"
    finish: { outcome: done, message: This run would wait for the end of the measure and remind its owner. It changes nothing. }
  - set:
      stay: >-
        translated(fill("Temporary on {0} since {1}. If it is meant to stay: tasuki abort {2} --leave --reason TEXT",
        target.name, string(run.started).substring(0, 10), run.id))
  - id: reminders
    title: Remind the owner
    foreach: { in: [1, 2, 3, 4, 5, 6, 7, 14, 21, 28, 35, 42, 49, 56, 63, 70, 77, 84, 91], as: day }
    steps:
      - id: pause
        title: Wait for the reminder of day ${day}
        wait: '${day <= 7 ? duration("24h") : duration("168h")}'
      - id: remind
        title: Reminder of day ${day}
        action: people.notify
        with: { to: ["@owner"], text: "${params.text} ${vars.stay.en}", ja: '${params.ja == "" ? params.text : params.ja} ${vars.stay.ja}' }
        on-failure: continue
