runbook: vulnerable-image-contain
title: Find a vulnerable image in every cluster, and replace or quarantine it
category: security
owner: "@platform-sre"
summary: >-
  From a finding of Inspector or Security Hub, or the name of an image, it lists the workloads that run the image or would start it, in
  all clusters. With "fixed", it pins each Deployment, StatefulSet and DaemonSet to that image, one approval each, and checks their
  health; an undo restores the old image. With "quarantine", it starts compromised-workload-quarantine for each instead, whose
  successors still get the old image. It names what it leaves to you: CronJobs, Jobs and other kinds, injected containers, protected
  workloads, and those that GitOps would revert. It does not build or scan the fixed image, or block the old one.
symptoms: [a CVE in a container image is exploited, finding of Inspector or Security Hub about an image, which clusters run this image]
target: none
max-duration: 12h
parameters:
  image: { type: string, max: 512, pattern: '[a-z0-9][-\w./:]*(@sha256:[0-9a-f]{64})?',
           description: "A repository, with or without its registry, tag and digest, such as shop/api:1.7" }
  vulnerability: { type: string, default: "", max: 100, description: Its id; approvers see it }
  fixed: { type: string, default: "", max: 512, pattern: '([a-z0-9][-\w./:]*@sha256:[0-9a-f]{64})?', description: "The image to pin instead, by its digest" }
  quarantine: { type: bool, default: false, description: Quarantine the pods instead }
  clusters: { type: list, of: cluster, default: [], description: Only these clusters; empty for all }
  namespace: { type: string, default: "", pattern: "([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?", description: Only this namespace; empty for all }
  downtime: { type: bool, default: false, description: Accept a rollout that leaves too few pods }
  steady: { type: duration, default: 2m, min: 5s, max: 1h, description: How long the new pods must stay healthy }
limits:
  maxContainers: { type: int, default: 30, min: 1, max: 50, description: The most containers of workloads that one run deals with }
triggers:                                 # they only diagnose, since a responder has to choose the remedy
  - source: eventbridge
    when: >-
      alert.labels.vulnerableImage != "" && alert.labels.findingState == "open" && (alert.labels.findingSeverity == "critical"
      || alert.labels.findingSeverity == "high" && alert.labels.exploitAvailable == "true")
    with: { image: "${alert.labels.vulnerableImage}", vulnerability: "${alert.labels.?vulnerability}" }
  - source: securityhub
    when: >-
      alert.labels.vulnerableImage != "" && alert.labels.findingState == "open" && (alert.labels.findingSeverity == "critical"
      || alert.labels.findingSeverity == "high" && alert.labels.exploitAvailable == "true")
    with: { image: "${alert.labels.vulnerableImage}", vulnerability: "${alert.labels.?vulnerability}" }

preflight:
  - id: either
    assert: params.fixed == "" || !params.quarantine
    message: Specify either "fixed" or "quarantine".
  - id: search
    run: image-search
    with: { image: "${params.image}", fixed: "${params.fixed}", clusters: "${params.clusters}", namespace: "${params.namespace}" }

decide:
  - id: absent
    when: steps.search.count == 0 && steps.search.certain
    finish: { outcome: no-action, message: "No workload has ${params.image}." }
  - id: unsure
    when: steps.search.count == 0
    finish: { outcome: handed-over, message: "No workload is known to have ${params.image}. ${steps.search.doubts.en}" }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Replace or quarantine the image
      finding:
        object: ${params.image.split("@")[0]}
        cause: ${counted(steps.search.count, "workload has", "workloads have")} an image with ${listed(params.vulnerability, "a vulnerability")}.
        evidence: ['${steps.search.places.join(", ")}.', "${steps.search.doubts.en}"]
        advice: If the pods may have been taken over, quarantine them first, since a new image destroys the evidence. Otherwise pin a fixed image.
  - id: few
    assert: size(steps.search.uses) <= limits.maxContainers
    message: ${size(steps.search.uses)} containers have it, and a run takes ${limits.maxContainers}. Choose some with "clusters" or "namespace".

act:
  - when: params.fixed == "" && !params.quarantine
    target: ${steps.search.uses[0].cluster}   # whose owner is asked
    steps:
      - id: remedy
        ask:
          who: ["@owner"]
          text: 'Enter a fixed image, or choose the quarantine. Each change still needs approval. The image is in: ${steps.search.places.join(", ")}.'
          fields:
            fixed: { type: string, default: "", max: 512, pattern: '([a-z0-9][-\w./:]*@sha256:[0-9a-f]{64})?', description: "The image to pin, by its digest" }
            quarantine: { type: bool, default: false, description: Quarantine the pods instead }
          within: 4h
  - set: { fixed: steps.remedy.fixed.orValue(params.fixed), quarantine: steps.remedy.quarantine.orValue(params.quarantine) }
  - id: chosen
    assert: (vars.fixed != "") != vars.quarantine
    message: Specify either "fixed" or "quarantine".
  - id: suspects
    title: Start a quarantine for each workload
    when: vars.quarantine
    foreach: { in: 'distinct(steps.search.uses.filter(u, u.pod != "").map(u, [u.cluster, u.namespace, u.pod]))', as: place, max: "${limits.maxContainers}" }
    steps:
      - { id: isolate, target: "${place[0]}", run: compromised-workload-quarantine, wait: false,
          with: { namespace: "${place[1]}", pod: "${place[2]}", scope: owner } }
  - id: started
    when: vars.quarantine
    finish:
      outcome: handed-over
      message: >-
        Runs of compromised-workload-quarantine that now need approval: ${size(steps.suspects.orValue([]))}. New pods still get the
        vulnerable image, so start again with "fixed". ${steps.search.doubts.en}
  - id: each
    title: Pin the fixed image
    foreach: { in: 'steps.search.uses.filter(u, u.field != "" && u.image != vars.fixed)', as: use, max: "${limits.maxContainers}" }
    steps:
      - target: ${use.cluster}
        steps:
          - id: control
            action: kubernetes.controllers
            with: { kind: '${use.workload.split("/")[0]}', namespace: "${use.namespace}", name: '${use.workload.split("/")[1]}', field: "${use.field}" }
          - id: app
            action: kubernetes.workload
            with: { namespace: "${use.namespace}", of: "${use.workload}" }
            keep:
              safe: result.rolls && (params.downtime || result.kept >= min([result.available, result.needed]))
              kept: result.kept
              desired: result.desired
          - id: replace
            title: Replace the image of ${use.workload}
            when: steps.app.safe && !steps.control.reverts
            lock: workload/${use.namespace}/${use.workload}
            gate:
              ask: >-
                Give ${use.namespace}/${use.workload} on ${use.cluster} the fixed image, because of ${listed(params.vulnerability, "a vulnerability")}?
                All its pods are replaced, and traces of an intruder with them. The rollout keeps ${steps.app.kept} serving.
              on-denied: continue
            steps:
              - id: pin
                run: workload-set-text
                with: { namespace: "${use.namespace}", workload: "${use.workload}", field: "${use.field}", from: "${use.image}", to: "${vars.fixed}" }
              - { id: healthy, when: steps.app.desired > 0, run: workload-healthy,
                  with: { namespace: "${use.namespace}", workload: "${use.workload}", steady: "${params.steady}" } }

verify:
  - id: after
    run: image-search
    with: { image: "${params.image}", clusters: "${params.clusters}", namespace: "${params.namespace}", fixed: "${vars.fixed}" }
  - id: left
    when: steps.after.count > 0
    finish:
      outcome: handed-over
      message: >-
        These still have the image: ${steps.after.places.join(", ")}. Set ${vars.fixed} where they are defined. Tasuki leaves a workload
        alone if GitOps would revert the change, if it is protected, paused or of another kind, if the container is injected, or if a
        rollout needs downtime=true. ${steps.after.doubts.en}
  - id: replaced
    finish:
      outcome: done
      verified: ${steps.after.certain}
      message: The workloads have ${vars.fixed}. Commit it to their sources, and block the old image. ${steps.after.doubts.en}
