runbook: pod-crashloop-recover
title: Recover pods that keep crashing
category: pods
owner: "@platform-sre"
summary: >-
  Finds out why the pods of a workload crash, and saves their logs as evidence. If a new release is the cause, it rolls
  back; if it finds no cause, it restarts the failing pods. With "setting" it first restores a ConfigMap value. Each change
  needs approval. Out-of-memory failures and GitOps releases are handed over to their own runbooks. A missing ConfigMap,
  Secret or image, a failing probe and a bad node need manual work. It does not probe the workload's dependencies. If
  the pods still fail afterwards, the change stays and the run is held.
symptoms: [CrashLoopBackOff, pods keep restarting, pod is not Ready, container exits at its start]
target: cluster
max-duration: 45m
premise:                                  # checked again after approval; if false, the run ends
  - workload-fails: { namespace: "${params.namespace}", workload: "${params.workload}" }
parameters:
  namespace: { type: name, description: Its namespace }
  workload:
    type: string
    pattern: (Deployment|StatefulSet|DaemonSet|Pod)/[-a-z0-9.]+
    description: Such as Deployment/api, or Pod/NAME for the workload of that pod
  recent: { type: duration, default: 2h, min: 1m, max: 7d, description: A release within this time is suspected as the cause }
  setting: { type: string, default: "", pattern: "([-a-z0-9.]+/[-.\\w]+)?", description: CONFIGMAP/KEY that has a bad value }
  value: { type: text, optional: true, max: 8000, description: "The correct value, from Git or a backup; never a credential" }
  downtime: { type: bool, default: false, description: Accept a rollout that leaves too few pods }
  steady: { type: duration, default: 10m, min: 5s, max: 1h, description: How long it must stay healthy }
triggers:
  - source: alertmanager
    when: alert.name in ["KubePodCrashLooping", "KubePodNotReady", "KubeContainerWaiting"]
    target: ${alert.labels.cluster}
    with: { namespace: "${alert.labels.namespace}", workload: "Pod/${alert.labels.pod}" }
    start: propose
  - source: alertmanager
    when: alert.name == "KubeStatefulSetReplicasMismatch"
    target: ${alert.labels.cluster}
    with: { namespace: "${alert.labels.namespace}", workload: "StatefulSet/${alert.labels.statefulset}" }
    start: propose

preflight:
  - id: app
    title: Read the workload, its pods and its releases
    action: kubernetes.workload
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
  - set: { name: steps.app.workload, fault: steps.app.fault, release: steps.app.release }
  - id: well
    when: steps.app.failing == 0 && steps.app.lastRestart + duration("10m") < now
    finish: { outcome: no-action, message: "No pod of ${vars.name} crashes; ${steps.app.available} of ${steps.app.desired} are available." }
  - id: proof
    title: Save logs, manifest and events as evidence
    run: workload-evidence
    with: { namespace: "${params.namespace}", pod: "${vars.fault.pod}", container: "${vars.fault.container}" }
  - { id: around, run: preflight }

decide:
  - set:                                  # the release is new, and no pod of an earlier one fails
      badRelease: params.setting == "" && vars.release.previous > 0 && vars.release.at + params.recent > now && steps.app.olderFailing == 0
  - id: memory
    when: params.setting == "" && vars.fault.ended == "OOMKilled"
    finish:
      outcome: handed-over
      message: >-
        ${vars.name} runs out of memory: exit ${vars.fault.exitCode}, limit ${vars.fault.memoryLimitBytes / 1048576}Mi,
        revision ${vars.release.revision} deployed at ${vars.release.at}. If that is new, consider release-rollback.
      next: pod-oom-eviction-recover
      with: { namespace: "${params.namespace}", workload: "${vars.name}" }
  - id: oneNode
    when: steps.app.onlyNode != ""
    finish: { outcome: handed-over, message: "${vars.name} fails only on ${steps.app.onlyNode}. Check that node." }
  - id: gitOps                            # the tool would bring the release back at once
    when: vars.badRelease && steps.app.managedBy.tool in ["argocd", "flux", "controller"]
    finish:
      outcome: handed-over
      message: >-
        The new revision ${vars.release.revision} of ${vars.name} fails: ${vars.fault.status}, exit ${vars.fault.exitCode}.
        It has to be rolled back through ${steps.app.managedBy.tool} ${steps.app.managedBy.name}.
      next: release-rollback
      with: { namespace: "${params.namespace}", workload: "${vars.name}", recent: "${params.recent}" }
  - id: noStart
    when: vars.fault.status == "Pending" || !vars.badRelease && params.setting == "" && vars.fault.status.matches("Creat|Image|Initializing")
    finish:
      outcome: handed-over
      message: >-
        ${vars.fault.pod} cannot start: ${vars.fault.status} ${vars.fault.message}. A restart would not help. Check its events,
        and bring back the missing ConfigMap, Secret, image, volume or node. For a missing key specify "setting".
  - id: killed
    when: '!vars.badRelease && params.setting == "" && (steps.proof.killedByProbe || vars.fault.status == "Running" && vars.fault.restarts == 0)'
    finish: { outcome: handed-over, message: "A probe kills ${vars.fault.pod}, or keeps it from being Ready. Check its timeout, and what it calls." }
  - id: single
    when: vars.name.startsWith("Pod/")
    finish:
      outcome: handed-over
      message: >-
        ${vars.name} fails with exit ${vars.fault.exitCode}, ${steps.proof.logInWords.en}. It belongs to no Deployment,
        StatefulSet or DaemonSet. Check what started it.
  - id: checks
    when: vars.badRelease
    run: release-checks
    with: { images: "${vars.release.previousImages}", forwardOnly: "${vars.release.forwardOnly}" }
  - id: findingRelease
    when: run.mode == "diagnose" && vars.badRelease
    finish:
      outcome: done
      message: >-
        The new revision ${vars.release.revision} of ${vars.name} fails since the deployment at ${vars.release.at}: ${vars.fault.status},
        exit ${vars.fault.exitCode}, ${steps.proof.logInWords.en}. It would roll back to revision ${vars.release.previous}. Check what
        changed: ${listed(vars.release.differences.join("; "), "nothing that Tasuki may show")}
  - id: finding
    when: run.mode == "diagnose" && params.setting == ""
    finish:
      outcome: done
      message: >-
        ${steps.app.failing} of ${counted(steps.app.desired, "pod")} of ${vars.name} fail, and no new release explains it: exit
        ${vars.fault.exitCode}, ${steps.proof.logInWords.en}. It would restart them. First check their dependencies and changed ConfigMaps
        ("setting" restores a value). Alerts that fire: ${listed(steps.around.awsIssues + steps.around.alerts, "none known")}.

act:
  - lock: workload/${params.namespace}/${vars.name}
    steps:
      - id: config                        # needs approval
        when: params.setting != ""
        run: workload-setting-restore
        with: { namespace: "${params.namespace}", pod: "${vars.fault.pod}", setting: "${params.setting}", value: "${params.value}" }
      - guards:
          - workload-may-roll: { namespace: "${params.namespace}", workload: "${vars.name}", revision: "${vars.release.revision}",
                                 downtime: "${params.downtime || !vars.badRelease}" }   # a restart keeps enough pods by itself
        steps:
          - id: back
            title: Roll the workload back
            when: vars.badRelease
            gate: >-
              Revision ${vars.release.revision} of ${vars.name} fails (${vars.fault.status}). Roll it back?${size(vars.release.passedOver) == 0 ? "" :
              " Passed over, since their pods did not serve: revision " + vars.release.passedOver.map(r, string(r)).join(", ") + "."}
            run: workload-roll-back
            with: { namespace: "${params.namespace}", workload: "${vars.name}", from: "${vars.release.revision}", to: "${vars.release.previous}",
                    trial: '${params.steady < duration("1m") ? params.steady : duration("1m")}' }
          - id: restart
            title: Restart the workload
            when: "!vars.badRelease"
            gate: >-
              ${vars.name} fails with exit ${vars.fault.exitCode}, and no new release explains it.
              Restart ${params.setting == "" ? "only its failing pods" : "all its pods"}?
            run: workload-restart
            with: { namespace: "${params.namespace}", workload: "${vars.name}", all: '${params.setting != ""}', downtime: "${params.downtime}",
                    trial: '${params.steady < duration("1m") ? params.steady : duration("1m")}' }
      - id: settle
        title: Wait until it is healthy; ask before deleting a pod that blocks a StatefulSet
        run: workload-settle
        with: { namespace: "${params.namespace}", workload: "${vars.name}", steady: "${params.steady}" }
  - id: mended
    finish: { outcome: done, message: "${vars.name} is healthy. Apply the rollback or the restored value at its source too." }
