block: upgrade-case-open
title: Open a case with AWS Support about a failed update
summary: A second failure of the same upgrade finds the open case. Without a support plan, it only tells the owner.
parameters:
  part: { type: string, description: The EKS call and what it updated }
  version: { type: string, description: The Kubernetes version to reach }
steps:
  - id: support
    title: Open the case
    action: aws.support.case
    with:
      key: upgrade-${target.name}-${params.version}
      subject: The upgrade of the EKS cluster ${target.eks} to ${params.version} has failed
      severity: "${target.environment == 'production' ? 'urgent' : 'normal'}"
      body: >-
        ${params.part} did not succeed for the cluster ${target.eks} in ${target.region} of the account ${target.id}. The upgrade began at
        ${run.started}. Please find out why this update failed, and whether it is safe to repeat.
    timeout: 2m
    on-failure: continue
  - set:
      notice: >-
        translated(fill("The upgrade of {0} has failed at {1}. Support case: {2}.", target.name, params.part,
        steps.support.caseId.orValue("none could be opened, so open one")))
  - id: tell
    title: Tell the owner about the case
    action: people.notify
    with: { to: ["@owner"], text: "${vars.notice.en}", ja: "${vars.notice.ja}" }
    on-failure: continue
