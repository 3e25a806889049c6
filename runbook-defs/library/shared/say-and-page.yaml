block: say-and-page
title: Notify responders, and page them if a pager is specified
summary: If Slack or the pager fails or is not configured, the run goes on. A drill pages nobody.
parameters:
  text: { type: text, max: 1000, description: The message }
  ja: { type: text, default: "", max: 1000, description: The same in Japanese }
  to: { type: list, of: string, default: ["@owner"], description: Users and groups }
  pager: { type: string, default: "", max: 63, description: The pager's service in tasuki.yml; empty pages nobody }
  severity: { type: string, default: error, choices: [critical, error, warning, info], description: Of the page }
steps:
  - id: say
    title: Tell ${params.to.join(", ")}
    action: people.notify
    with: { to: "${params.to}", text: "${params.text}", ja: "${params.ja}" }
    on-failure: continue
  - id: page
    title: Page ${params.pager}
    when: params.pager != "" && !run.drill
    action: pager.event
    with:
      op: trigger
      key: ${run.id}
      service: '${params.pager == "" ? "none" : params.pager}'
      summary: ${params.text}
      severity: ${params.severity}
    on-failure: continue
