runbook: image-pull-recover
title: Recover pods that cannot pull their image
category: ci-cd
owner: "@platform-sre"
summary: >-
  Finds out why an image cannot be pulled. If its tag is gone and pods of the Deployment still run it, it pins the
  Deployment to their digest, or to the "image" that you specify, such as a copy in ECR. The change needs approval and
  stays, so commit it to Git too. For a new release that cannot be pulled, it offers the rollback. Credentials, the
  network, rebuilds, archived images, workloads other than Deployments, and workloads that GitOps would revert need manual
  work. It does not check signatures.
symptoms:
  - ImagePullBackOff
  - ErrImagePull
  - manifest unknown
  - toomanyrequests from the registry
  - image was deleted from ECR
  - pods do not start since their image cannot be downloaded
target: cluster
max-duration: 30m
premise:                                  # checked again after approval; if false, the run ends
  - workload-fails: { namespace: "${params.namespace}", workload: "${params.workload}", quiet: 0s }
parameters:
  namespace: { type: name, description: Its namespace }
  workload:
    type: string
    pattern: (Pod|Deployment|StatefulSet|DaemonSet)/[-a-z0-9.]+
    description: A workload such as Deployment/api, or Pod/NAME for the workload of that pod
  image: { type: string, optional: true, pattern: "[^ @]+@sha256:[0-9a-f]{64}", description: An image to use instead; by digest }
  downtime: { type: bool, default: false, description: Accept a rollout that leaves too few pods }
  steady: { type: duration, default: 2m, min: 5s, max: 1h, description: How long the pods must stay healthy }
triggers:
  - source: any
    when: alert.failure == "image-pull"
    target: ${alert.object.cluster}
    with: { namespace: "${alert.object.namespace}", workload: "${alert.object.workload}" }
    start: propose

preflight:
  - id: why
    title: Find the cause
    action: kubernetes.diagnose
    with: { namespace: "${params.namespace}", of: "${params.workload}" }
  - id: gone
    when: run.mode != "diagnose" && steps.why.clear
    finish: { outcome: no-action, finding: true, message: "The fault is already gone, so nothing was changed." }
  - id: well                              # missing pods are then within their start-up time
    when: size(steps.why.causes) == 0
    finish: { outcome: no-action, finding: true }
  - { id: app, action: kubernetes.workload, with: { namespace: "${params.namespace}", of: "${params.workload}" } }
  - set: { name: steps.app.workload, fault: steps.app.fault, release: steps.app.release, cause: "steps.why.causes[0]" }
  - id: trace
    title: Read Git, if it was too slow for the diagnosis
    when: vars.cause.fix.action == "roll-back" && vars.cause.offer == steps.why.offer && steps.why.offer.provisional
    action: git.trace
    with: { namespace: "${vars.cause.fix.namespace}", object: "${vars.cause.fix.object}", action: "${vars.cause.fix.action}",
            container: "${vars.cause.fix.container}", toRevision: "${vars.cause.fix.toRevision}", value: "${vars.cause.fix.after}" }
    on-failure: continue
  - id: notInGit
    when: steps.trace.way.orValue("git") != "git"
    finish: { outcome: handed-over, finding: true, offer: "${steps.trace.value().offer}" }
  - id: other
    when: >-
      !vars.cause.kind.startsWith("image-") || vars.cause.workload != vars.name
      || run.mode == "diagnose" && !params.image.hasValue()
      && (steps.why.offer.team || !(steps.why.offer.runbook in ["", "image-pull-recover"]))
    finish: { outcome: handed-over, finding: true, offer: "${steps.why.offer}" }
  - id: pods
    action: kubernetes.list
    with: { apiVersion: v1, kind: Pod, namespace: "${params.namespace}", selector: "${steps.app.selector}" }
    keep:
      wanted: >-
        flatten(result.items.filter(p, p.metadata.name == vars.fault.pod).map(p, p.spec.containers))
        .filter(c, c.name == vars.fault.container).map(c, string(c.image))[?0].orValue("")
      running: >-
        distinct(flatten(result.items.map(p, p.?status.?containerStatuses.orValue([])
        .filter(s, s.name == vars.fault.container && s.ready == true && s.?imageID.orValue("").contains("@sha256:"))
        .map(s, [string(p.spec.containers.filter(c, c.name == s.name)[0].image), string(s.imageID)]))))

decide:
  - set:                                  # the digests under which pods run this very tag
      digests: distinct(steps.pods.running.filter(r, r[0] == steps.pods.wanted).map(r, r[1].split("@")[1]))
      gone: vars.cause.kind == "image-missing" && !steps.pods.wanted.contains("@")
  - set:
      image: 'params.image.orValue(vars.gone && size(vars.digests) == 1 ? steps.pods.wanted + "@" + vars.digests[0] : "")'
  - set:
      canSetImage: >-
        vars.image != "" && !vars.fault.init && vars.name.startsWith("Deployment/")
        && !(steps.app.managedBy.tool in ["argocd", "flux", "controller"])
  - id: newRelease
    when: '!vars.canSetImage && vars.cause.fix.action == "roll-back"'
    finish: { outcome: handed-over, finding: true, offer: "${steps.why.offer}" }
  - id: byHand
    when: "!vars.canSetImage"
    finish:
      outcome: handed-over
      finding: true
      message: >-
        An image to set where the workload is defined: ${listed(vars.image, "none is known")}.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      fix: '${params.image.hasValue() ? "Change the image of" : "Pin the running image of"} ${vars.name}'
      outcome: done
      finding: true
      message: >-
        It would set ${vars.image}. Check who removed the tag,
        and the lifecycle policy of the repository, which may have deleted the digest too.

protect:
  - id: before
    action: kubernetes.get
    with: { kind: Deployment, namespace: "${params.namespace}", name: '${vars.name.split("/")[1]}' }
    keep: { image: 'result.containers.filter(c, c.name == vars.fault.container).map(c, c.image)[?0].orValue("")' }
    evidence: The Deployment before any change
  - id: same
    assert: steps.before.image == steps.pods.wanted
    message: ${vars.name} now has a different image from its pod ${vars.fault.pod}. Wait for its rollout.

act:
  - lock: workload/${params.namespace}/${vars.name}
    steps:
      - id: pin
        title: Set the image
        gate: >-
          ${params.image.hasValue() ? "Change the image of" : "Pin the running image of"} ${vars.name}?
          ${params.image.hasValue() ? "It gets " + vars.image + "." : "The tag is gone, so pods will pull the same image by its digest."}
          All pods are replaced, without a trial. The rollout keeps ${steps.app.kept} serving (now ${steps.app.available}).
        guards:
          - workload-may-roll: { namespace: "${params.namespace}", workload: "${vars.name}", revision: "${vars.release.revision}",
                                 downtime: "${params.downtime}" }
        action: kubernetes.apply
        with:
          kind: Deployment
          namespace: ${params.namespace}
          name: ${vars.name.split("/")[1]}
          force: true
          manifest: { spec: { template: { spec: { containers: [{ name: "${vars.fault.container}", image: "${vars.image}" }] } } } }
        undo:
          - id: unpin
            title: Go back to the revision from before the run
            action: kubernetes.rollout
            with: { op: undo, kind: Deployment, namespace: "${input.namespace}", name: "${input.name}",
                    toRevision: "${vars.release.revision}" }
      - id: healthy
        run: workload-healthy
        with: { namespace: "${params.namespace}", workload: "${vars.name}", steady: "${params.steady}" }

verify:
  - id: harm
    run: harm-is-gone
    with: { namespace: "${params.namespace}", workload: "${vars.name}", steady: "${params.steady}" }
  - id: pinned
    when: run.mode == "execute"
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: >-
        The pods of ${vars.name} are healthy with ${vars.image}. ${steps.harm.summary.en} Commit the image to Git too.
