runbook: argocd-autosync-restore
title: Switch the auto-sync of an Argo CD Application on again
category: ci-cd
owner: "@platform-sre"
summary: >-
  A run that pauses auto-sync starts this one. It opens the pull request of the fix if the repository is declared, and reminds the
  owner, daily at first, for four weeks. When Git no longer has the fault, it restores auto-sync exactly as it was, and checks the sync. The approval
  of the pause covers that. It asks again if the Application has changed apart from its sources, if a sync would overwrite another change by hand, if it cannot
  tell whether Git is corrected, or if Tasuki has not paused it.
symptoms: [auto-sync of Argo CD is still disabled, a corrected commit is not deployed after a rollback]
target: cluster
temporary: The auto-sync of the Application ${params.namespace}/${params.application} is paused.
max-duration: 62d
premise:
  - autosync-paused: { namespace: "${params.namespace}", application: "${params.application}" }
parameters:
  application: { type: name, description: Name of the Application }
  namespace: { type: name, default: argocd, description: Namespace of the Application }
  revision: { type: string, default: "", max: 128, description: The revision at the pause; empty for the one that the Application has noted }
  object: { type: string, default: "", max: 320, description: "The object that was fixed in the cluster, such as Deployment/api" }
  fix: { type: text, default: "", max: 24000, description: "The fix in Git as JSON, as git.trace gives it; empty for none" }
  every: { type: duration, default: 1m, min: 5s, max: 1d, description: How often Git is checked }
triggers:
  - source: any
    when: alert.failure == "argocd-autosync-off"
    target: ${alert.object.cluster}
    with: { application: "${alert.object.application}" }
    start: propose

preflight:
  - set:
      fix: 'params.fix != "" ? json(params.fix) : dyn({"repository": "", "base": "", "revert": "", "file": "", "field": "", "from": "", "to": ""})'
      branch: '"tasuki/" + uuid(run.id + string(run.started))'
  - id: first
    title: Read the pause, and whether Git still has the fault
    action: argocd.pause-status
    with: { namespace: "${params.namespace}", application: "${params.application}", revision: "${params.revision}", fix: "${vars.fix}" }
    evidence: The pause, and what a sync would change
  - id: notPaused
    when: steps.first.state in ["on", "gone"]
    finish: { outcome: no-action, message: "${steps.first.summary.en}" }
  - id: finding
    when: run.mode == "diagnose"
    finish: { outcome: done, message: "The auto-sync of ${params.application} is paused. ${steps.first.summary.en}" }

act:
  - id: propose
    when: steps.first.state == "faulty" && vars.fix.repository != ""
    on-failure: continue                  # the reminders then ask for a fix by hand
    steps:
      - id: commit
        title: Commit the fix to a new branch
        action: git.commit
        with: { repository: "${vars.fix.repository}", base: "${vars.fix.base}", branch: "${vars.branch}", revert: "${vars.fix.revert}",
                file: "${vars.fix.file}", field: "${vars.fix.field}", from: "${vars.fix.from}", to: "${vars.fix.to}",
                at: '${vars.fix.?at.orValue("")}', splices: "${vars.fix.?splices.orValue([])}",
                exclusions: "${vars.fix.?exclusions.orValue([])}", subject: '${vars.fix.?subject.orValue("")}' }
        undo: { none: Git needs the fix however the pause ends. }
      - id: request
        title: Open a pull request
        when: state.commit == "done"
        action: git.open-pull-request
        with: { repository: "${vars.fix.repository}", base: "${vars.fix.base}", branch: "${vars.branch}", title: '${steps.commit.subject.orValue("Fix")}',
                body: "${params.object} has been fixed in ${target.name} only. The auto-sync of ${params.application} is paused until Git has the fix too. Run ${run.id}." }
        undo: { none: Git needs the fix however the pause ends. }
  - id: rounds
    title: Wait until Git no longer has the fault
    foreach: { in: [1, 1, 1, 2, 2, 7, 14], as: days, max: 7, repeats: Each item is the length of one wait. }
    steps:
      - id: round
        run: autosync-await
        with: { namespace: "${params.namespace}", application: "${params.application}", revision: "${params.revision}", object: "${params.object}",
                fix: "${toJson(vars.fix)}", request: '${steps.request.url.orValue("")}', every: "${params.every}",
                within: '${duration(string(days * 24) + "h")}' }
  - id: tooLong
    finish: { outcome: handed-over, next: argocd-autosync-restore,
              with: { namespace: "${params.namespace}", application: "${params.application}" },
              message: "The auto-sync of ${params.application} is still paused after four weeks, and no release arrives." }
