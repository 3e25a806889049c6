runbook: incident-open-from-alert
title: Page responders for an alert that leads to no single cluster
category: incident
owner: "@platform-sre"
summary: >-
  Takes the place of incident-initial-response when the alert names no configured cluster, or an account with none or several.
  Opens an incident, or joins the open one of the same service, and notes where the alert says it is. It probes nothing.
symptoms: [an alert leads to no single cluster]
target: none
max-duration: 15m
premise:                                  # checked before anyone is paged; if false, the run ends
  - incident-alert-fires: { alertName: "${params.alertName}" }
parameters:
  summary: { type: string, max: 200, description: "What is wrong, in one line" }
  alertName: { type: string, default: "", max: 253, description: Name of the alert }
  service: { type: string, default: "", max: 100, description: "The service that is suspected, as the catalogue names it" }
  location: { type: string, default: "", max: 500, description: "The account, region, cluster and resource that the alert names" }
  impact: { type: string, default: unknown, choices: [none, some, most, unknown], description: "How many users are affected; if unknown, the service's tier decides" }
  atLeast: { type: string, default: SEV2, choices: [SEV2, SEV3], description: The minimum severity }
  security: { type: bool, default: false, description: "There are signs of an attacker, so the CSIRT is paged too" }
  detected: { type: timestamp, optional: true, description: When it was noticed }
triggers:
  - source: any
    when: alert.severity == "critical" && alert.meaning != "advisory" && size(alert.clusters) != 1
    otherwise: true
    with:                                 # a rule without data says nothing of its service and users
      summary: ${alert.title}             # a value that does not fit is left out, so that responders are still paged
      alertName: ${listed(alert.name, alert.source)}
      service: '${alert.meaning == "no-data" ? "monitoring" : size(alert.object.service) <= 100 ? alert.object.service : ""}'
      location: ${[alert.account, alert.region, alert.cluster, alert.object.?resource.orValue("")].filter(p, size(p) > 0 && size(p) <= 120).join(" ")}
      impact: >-
        ${cel.bind(said, alert.annotations.?tasuki_impact.or(alert.labels.?tasuki_impact).orValue("").lowerAscii(),
        alert.meaning != "no-data" && said in ["none", "some", "most"] ? said : "unknown")}
      atLeast: '${alert.meaning == "no-data" ? "SEV3" : "SEV2"}'
      security: ${alert.meaning == "threat"}
      detected: ${alert.startsAt}
    start: execute                        # pages responders only if the integration and the policy allow it

preflight:
  - id: service
    title: What tier is ${params.service}?
    when: params.service != ""
    action: service.describe
    with: { name: "${params.service}" }
    timeout: 1m
    on-failure: continue

decide:
  - set:
      impact: 'params.impact != "unknown" ? params.impact : tier(steps.service.tier.orValue("")) in ["0", "1"] ? "most" : "none"'
      service: 'cel.bind(name, listed(params.service, params.summary), name.substring(0, min([size(name), 100])))'
      where: >-
        translated(params.location == "" ? "The alert names no cluster or account, so nothing was probed."
        : fill("The alert names {0}, which leads to no single cluster, so nothing was probed.", params.location))
  - id: finding
    when: run.mode == "diagnose"
    finish: { outcome: done, message: "${vars.where.en} It would open an incident and page responders; nobody was paged." }

act:
  - id: open
    title: Open the incident, which pages responders
    lock: incident/${params.service}      # two alerts at once make one incident
    action: incident.open
    with: { title: "${params.summary}", service: "${vars.service}", impact: "${vars.impact}", atLeast: "${params.atLeast}",
            why: "alert: ${params.alertName}", security: "${params.security}", detected: "${params.detected}" }
  - { id: incident, title: Read the incident, action: incident.get, with: { id: "${steps.open.id}" } }
  - id: fact
    title: Note where the alert is
    action: incident.update
    with: { op: fact, id: "${steps.open.id}", text: '${params.summary}: ${vars.where[steps.incident.language == "ja" ? "ja" : "en"]}' }
    on-failure: continue                  # responders have been paged
  - id: opened
    finish: { outcome: done, message: "The response continues in ${steps.open.id} (${steps.incident.severity}). ${vars.where.en}" }
