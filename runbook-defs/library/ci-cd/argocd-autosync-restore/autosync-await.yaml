block: autosync-await
title: Remind the owner, and end the pause if Git is corrected before the next reminder
summary: It ends the run once auto-sync is on.
parameters:
  namespace: { type: name, description: Namespace of the Application }
  application: { type: name, description: Name of the Application }
  revision: { type: string, description: The revision at the pause }
  object: { type: string, description: The object that was fixed in the cluster }
  fix: { type: text, max: 24000, description: The fix in Git as JSON }
  request: { type: string, description: The address of its pull request; empty for none }
  every: { type: duration, min: 5s, max: 1d, description: How often Git is checked }
  within: { type: duration, min: 1h, max: 14d, description: The time until the next reminder }
steps:
  - set:
      reminder: >-
        translated(params.request == ""
        ? fill("The auto-sync of {0} on {1} is paused, so no release arrives. Correct the fault in Git to end the pause.", params.application, target.name)
        : fill("The auto-sync of {0} on {1} is paused, so no release arrives. To end the pause, merge {2}", params.application, target.name, params.request))
  - id: remind
    title: Remind the owner
    action: people.notify
    with: { to: ["@owner"], text: "${vars.reminder.en}", ja: "${vars.reminder.ja}" }
    on-failure: continue
  - id: git
    title: Wait until Git no longer has the fault
    action: argocd.pause-status
    with: { namespace: "${params.namespace}", application: "${params.application}", revision: "${params.revision}", fix: "${json(params.fix)}" }
    until: result.state != "faulty"
    status: ${result.summary.en} ${params.request}
    every: ${params.every}
    within: ${params.within}
    on-timeout: continue
  - id: due
    when: steps.git.state in ["corrected", "unknown"]
    lock: application/${params.namespace}/${params.application}
    steps:
      - id: refresh
        title: Have the new commit fetched
        action: gitops.refresh
        with: { kind: Application, namespace: "${params.namespace}", name: "${params.application}" }
        on-failure: continue
      - id: compared
        title: Argo CD has compared the cluster with the corrected commit
        action: argocd.pause-status
        with: { namespace: "${params.namespace}", application: "${params.application}", revision: "${params.revision}", fix: "${json(params.fix)}" }
        until: result.state != "corrected" || result.seen
        status: ${result.summary.en}
        every: 5s
        within: 10m
      - id: resume
        title: Restore auto-sync, as the approval of the pause foresaw
        when: steps.compared.state in ["corrected", "unknown"]
        action: argocd.end-pause
        with: { namespace: "${params.namespace}", application: "${params.application}", revision: "${steps.compared.revision}",
                objects: '${steps.compared.state == "corrected" ? [params.object] + steps.compared.released : []}',
                sources: "${steps.compared.sources}" }
  - id: ask
    title: Restore auto-sync after a new approval
    when: '!steps.resume.on.orValue(true)'
    lock: autosync/${params.namespace}/${params.application}
    gate:
      ask: >-
        Switch the auto-sync of ${params.application} on again? ${steps.compared.summary.optMap(s, s.en).orValue("")}
        ${steps.resume.because.optMap(s, s.en).orValue("")}
      on-denied: continue
    action: argocd.restore-autosync
    with: { namespace: "${params.namespace}", application: "${params.application}" }
    undo: { none: A sync cannot be taken back. }
  - id: denied                            # nobody is asked again about the same commit before the next reminder
    title: Wait for another commit
    when: state.ask == "denied"
    action: argocd.pause-status
    with: { namespace: "${params.namespace}", application: "${params.application}", revision: "${params.revision}", fix: "${json(params.fix)}" }
    until: result.state in ["on", "gone"] || result.revision != steps.compared.revision.orValue("")
    status: ${result.summary.en}
    every: ${params.every}
    within: ${params.within}
    on-timeout: continue
  - id: byOthers
    when: steps.git.state in ["on", "gone"]
    finish: { outcome: no-action, message: "${steps.git.summary.en}" }
  - id: restored
    when: steps.resume.on.orValue(false) || state.ask == "done"
    steps:
      - id: synced
        title: Auto-sync stays on, and the cluster matches Git
        action: argocd.pause-status
        with: { namespace: "${params.namespace}", application: "${params.application}", revision: "${params.revision}", fix: "${json(params.fix)}" }
        until: result.state == "on" && result.inSync
        status: ${result.summary.en}
        every: 5s
        stable: 10s
        within: 15m
      - id: over
        finish: { outcome: done, message: "${steps.synced.summary.en}" }
