runbook: incident-initial-response
title: The first fifteen minutes of an incident
category: incident
owner: "@platform-sre"
summary: >-
  Probes the cluster and its account, reads from the service catalogue who is affected, and opens an incident of the matching severity,
  or joins the open one. The incident gets a channel and pages responders until one answers, who becomes the incident commander. The
  runbook then records the findings, opens the ticket, posts the first status update, and runs up to five matching runbooks in diagnose
  mode. It changes no system. For a restricted incident, open the incident first and start this runbook in it.
symptoms: [something is down and the cause is unknown, customers report errors, critical alert without a runbook]
# Changes: nothing in the cluster or its account: the probes (incident-probes.yaml) only read. It opens or joins an incident,
#          which pages responders. It adds the findings, a status update and a ticket, and starts other runbooks in diagnose mode.
# Asks:    nobody. It needs no approval.
# Refuses: nothing, but it ends before anyone is paged if its alert is over. A probe that fails is listed as not probed.
target: cluster
max-duration: 30m
premise:                                  # checked before anyone is paged; if false, the run ends
  - incident-alert-fires: { alertName: "${params.alertName}" }
parameters:
  summary: { type: string, max: 200, description: "What is wrong, in one line" }
  service: { type: string, default: "", max: 100, description: "The service that is suspected, as the catalogue names it" }
  namespace: { type: string, default: "", pattern: "([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?", description: Its namespace in the cluster }
  workload: { type: string, default: "", pattern: "((Deployment|StatefulSet|DaemonSet|Pod|Job|CronJob|Service|Ingress)/[-a-z0-9.]+)?",
              description: "What fails there, such as Deployment/api; empty for the Service with the service's name" }
  url: { type: string, default: "", max: 500, description: "The URL or address at which a probe fails; the Service behind it is diagnosed" }
  impact: { type: string, default: unknown, choices: [none, some, most, unknown],
            description: "How many users are affected. If unknown the service's tier decides, or alertSeverity; otherwise it counts as most" }
  security: { type: bool, default: false, description: "There are signs of an attacker, so the CSIRT is paged too" }
  category: { type: string, default: all, description: What to probe, choices: [all, cluster, node, pod, network, storage, database,
              ci-cd, audit-trail, security, service-mesh, external-services, batch, cost-and-quota, versions] }
  alertName: { type: string, default: "", max: 253, description: Name of the alert; empty for a manual report }
  alertSeverity: { type: string, default: critical, choices: [critical, high, medium, low, info],
                   description: "Decides for an alert whose impact is unknown and whose service is not in the catalogue" }
  detected: { type: timestamp, optional: true, description: When it was noticed }
triggers:
  - source: any
    when: alert.severity == "critical" && alert.meaning != "advisory"
    otherwise: true
    target: '${size(alert.clusters) == 1 ? alert.clusters[0] : alert.object.cluster}'
    with:                                 # a rule without data says nothing of its service and users
      summary: ${alert.title}             # a value that does not fit is left out, so that responders are still paged
      service: '${alert.meaning == "no-data" ? "monitoring" : size(alert.object.service) <= 100 ? alert.object.service : ""}'
      namespace: '${alert.meaning == "no-data" || !alert.object.namespace.matches("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$") ? "" : alert.object.namespace}'
      workload: >-
        ${alert.meaning == "no-data" || size(alert.object.workload) > 300
        || !alert.object.workload.matches("^(Deployment|StatefulSet|DaemonSet|Pod|Job|CronJob|Service|Ingress)/[-a-z0-9.]+$") ? "" : alert.object.workload}
      url: '${alert.meaning == "no-data" || size(alert.object.url) > 500 ? "" : alert.object.url}'
      impact: >-
        ${cel.bind(said, alert.annotations.?tasuki_impact.or(alert.labels.?tasuki_impact).orValue("").lowerAscii(),
        alert.meaning != "no-data" && said in ["none", "some", "most"] ? said : "unknown")}
      security: ${alert.meaning == "threat"}
      alertName: '${alert.name != "" ? alert.name : alert.source}'
      alertSeverity: '${alert.meaning == "no-data" ? "high" : alert.severity}'
      detected: ${alert.startsAt}
    start: execute                        # pages responders only if the integration and the policy allow it

preflight:
  - parallel:
      - id: probes
        title: Quick probes
        run: incident-probes
        with: { category: "${params.category}", service: "${params.service}", namespace: "${params.namespace}", workload: "${params.workload}",
                url: "${params.url}" }
      - { id: around, title: Check for other ongoing problems, run: preflight }
      - id: service
        title: Who uses the service?
        when: params.service != ""
        action: service.describe
        with: { name: "${params.service}" }
        timeout: 1m
        on-failure: continue
  - id: fitting
    title: Which runbooks match?
    action: runbook.match
    with: { alerts: "${steps.around.alerts}", text: "${params.summary}", most: 3, strict: true }
    evidence: The runbooks that matched at the first triage
    timeout: 1m
    on-failure: continue                  # an installation may have no store for evidence

decide:
  - set:
      tier: tier(steps.service.tier.orValue(""))
      byAlert: >-                         # nothing but the alert's severity says how bad it is
        params.alertName != "" && params.impact == "unknown" && !steps.service.found.orValue(false)
      hit: 'steps.service.usedBy.orValue([]) + steps.service.partners.orValue([]) + [steps.service.users.orValue("")].filter(u, u != "")'
      found: steps.probes.findings + steps.around.awsIssues.map(i, "AWS " + i)
      candidates: steps.probes.candidates + steps.service.runbooks.orValue([]) + steps.fitting.ids.orValue([])
  - set:
      impact: 'params.impact != "unknown" || vars.tier == "" ? params.impact : vars.tier in ["0", "1"] ? "most" : "some"'
      major: vars.tier in ["0", "1", "2"] && params.impact != "none" || steps.probes.wide    # SEV2 at least
      alertLevel: '{"critical": "SEV2", "high": "SEV3"}[?params.alertSeverity].orValue("SEV4")'
      seen: 'take(vars.found, 8) + (size(vars.found) > 8 ? [fill("+{0}", size(vars.found) - 8)] : [])'
      whom: take(vars.hit, 8)
      next: take(distinct(vars.candidates.map(c, c.split(" ")[0])), 8)
  - id: explained                         # the same card as for a warning
    when: run.mode == "diagnose" && params.alertName != "" && size(steps.probes.offers) > 0
    finish:
      outcome: handed-over
      finding: true
      offer: ${steps.probes.offers[0]}
      message: 'The triage found: ${vars.seen.join(", ")}. No incident was opened, and nobody was paged.'
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Open an incident and page responders
      message: >-
        Users affected: ${vars.impact} (${listed(vars.whom, "the catalogue does not say who")}). Found: ${listed(vars.seen,
        "nothing, which is not an all-clear")}.${steps.probes.cause.en} Not probed: ${listed(steps.probes.unread, "nothing")}.
        Matching runbooks: ${listed(vars.next, "none")}. It would open an incident and page responders; nobody was paged.

act:
  - id: open
    title: Open the incident, which pages responders
    lock: incident/${params.service}      # two alerts at once make one incident
    action: incident.open
    with:
      title: ${params.summary}
      # An incident without a service would take in the later alerts of every service.
      service: '${params.service == "" && params.alertName != "" ? target.name : params.service}'
      impact: '${vars.byAlert ? "none" : vars.impact}'    # "unknown" would give SEV1
      atLeast: '${vars.major ? "SEV2" : vars.byAlert ? vars.alertLevel : "SEV4"}'
      why: 'impact: ${vars.impact}${vars.tier == "" ? "" : ", tier: " + vars.tier}${vars.byAlert ? ", alert: " + params.alertSeverity : ""}'
      security: ${params.security}
      detected: ${params.detected}
  - { id: incident, title: Read the incident, action: incident.get, with: { id: "${steps.open.id}" } }
  - set:
      language: 'steps.incident.language == "ja" ? "ja" : "en"'    # the incident's, which may differ from the run's
      findings: >-
        translated(fill("The first triage found: {0}.", listed(vars.seen, "nothing, which is not an all-clear")))
      followUp: >-
        translated(fill("Not probed: {0}. Runbooks that fit: {1}.", listed(steps.probes.unread, "none"), listed(vars.next, "none")))
      update: >-
        translated(fill("{0}. May be affected: {1}. The cause is under investigation.", params.summary, listed(vars.whom, "not known")))
  - set: { cause: "steps.probes.cause[vars.language].trim()" }
  - id: record
    title: Record what was found
    on-failure: continue                  # responders have been paged; what one system refuses must not hold up the rest
    steps:
      - id: fact
        title: Note the findings
        action: incident.update
        with:
          op: fact
          id: ${steps.open.id}
          text: '${steps.open.changed ? "" : params.summary + ". "}${vars.findings[vars.language]} ${vars.followUp[vars.language]}'
      - id: cause
        title: Note the diagnosis
        when: vars.cause != ""
        action: incident.update
        with: { op: fact, id: "${steps.open.id}", text: "${vars.cause}" }
      - id: news
        title: Post the first status update
        when: steps.open.changed          # an incident that was joined has its own
        action: incident.update
        with: { op: news, id: "${steps.open.id}", text: "${vars.update[vars.language]}" }
      - id: ticket
        title: Open the ticket
        when: steps.incident.project != "" && steps.incident.ticket == ""
        action: ticket.create
        with:
          key: ${steps.open.id}
          project: ${steps.incident.project}
          title: "${steps.open.id}: ${steps.incident.title}"
          body: ${vars.seen.join("\n")}
          severity: ${steps.incident.severity.lowerAscii()}
          labels: [incident]
      - id: link
        title: Put the ticket on the card
        when: steps.ticket.url.hasValue()
        action: incident.update
        with: { op: link, id: "${steps.open.id}", subject: ticket, text: "${steps.ticket.url.orValue('')}" }
      - id: diagnose
        title: Run the matching runbooks in diagnose mode
        when: size(vars.candidates) > 0
        action: incident.diagnose
        with: { id: "${steps.open.id}", candidates: "${take(vars.candidates, 30)}", known: "${steps.probes.known}" }
  - id: opened
    finish:
      outcome: done
      message: 'The response continues in ${steps.open.id} (${steps.incident.severity}). Found: ${listed(vars.seen, "nothing, which is not an all-clear")}.${steps.probes.cause.en}'
