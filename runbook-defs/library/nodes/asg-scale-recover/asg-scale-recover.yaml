runbook: asg-scale-recover
title: Let an Auto Scaling group grow again
category: node
owner: "@platform-sre"
summary: >-
  Reports why a group launches no instances. After approval, it makes one change, which stays: it resumes launching,
  raises the maximum by ${limits.raisePercent} %, reverts a broken default version of the launch template, or adds subnets that you specify.
  For a managed node group it only raises the maximum, through EKS. Quotas, Spot, KMS keys, lifecycle hooks and nodes
  that do not join need manual work or another runbook.
symptoms:
  - Auto Scaling group does not scale out
  - instances fail to launch
  - node group is at its maximum size
  - no new nodes come although more are wanted
  - new instances run but do not join the cluster
target: account
region: ${params.region}
lock: group/${params.group}
premise:                                  # checked again after approval; if false, the run ends
  - group-cannot-grow: { group: "${params.group}" }
parameters:
  group: { type: string, max: 255, description: Name of the Auto Scaling group }
  addSubnets: { type: list, of: string, default: [], max: 6, description: Subnets of the same VPC that have room }
  toVersion: { type: int, optional: true, min: 1, description: A version of the launch template that works }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
limits:
  raisePercent: { type: int, default: 50, min: 10, max: 200, description: The percentage by which the group's maximum is raised }
triggers:
  - source: eventbridge                   # a lack of Spot is for spot-shortage-fallback
    when: alert.name == "EC2 Instance Launch Unsuccessful" && !alert.detail.?StatusMessage.orValue("").contains("Spot")
    target: ${alert.account}
    with: { group: "${alert.detail.AutoScalingGroupName}", region: "${alert.region}" }
    start: propose
  - source: any
    when: alert.failure == "group-short" && alert.object.resourceType == "group"
    target: ${alert.object.account}
    with: { group: "${alert.object.resource}", region: "${alert.object.?region}" }
    start: propose

preflight:
  - { id: group, run: group-state, with: { group: "${params.group}" } }
  - when: "!steps.group.stuck"
    finish:
      outcome: no-action
      message: ${params.group} has the ${counted(steps.group.desired, "instance")} it wants, and may grow. Check its autoscaler.
  - { id: launch, run: group-launch-error, with: { group: "${params.group}" } }
  - id: template                          # a group that names $Latest or a number does not follow the default
    when: steps.launch.cause == "template" && steps.group.followsDefault != ""
    action: aws.call
    with: { service: ec2, operation: DescribeLaunchTemplates,
            params: { launchTemplateIds: ["${steps.group.followsDefault}"] } }
    keep: { version: "result.launchTemplates[0].defaultVersionNumber" }

decide:
  - set: { current: steps.template.version.orValue(0), most: "steps.group.most + max([1, steps.group.most * limits.raisePercent / 100])" }
  - set: { version: params.toVersion.orValue(vars.current - 1) }
  - set:                                  # a maximum of 0 means that someone has switched the group off
      remedy: >-
        steps.group.suspended ? "resume"
        : steps.group.serving >= steps.group.desired ? (steps.group.most > 0 ? "maximum" : "")
        : steps.group.nodeGroup != "" ? ""
        : vars.current > 0 && vars.version > 0 ? "template"
        : steps.launch.cause in ["capacity", "addresses"] && size(params.addSubnets) > 0 ? "subnets" : ""
  - when: vars.remedy == "" && steps.launch.cause == "spot"
    finish: { outcome: handed-over, next: spot-shortage-fallback, with: { group: "${params.group}" },
              message: "${params.group} gets no Spot instances. ${steps.launch.error}" }
  - when: vars.remedy == ""
    finish:
      outcome: handed-over
      message: >-
        ${params.group} has ${steps.group.serving} of ${counted(steps.group.desired, "instance")} (maximum ${steps.group.most}).
        Its last launch failed with: ${listed(steps.launch.error, "nothing")}. ${steps.launch.advice.en}
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: >-
        ${{"resume": "Resume launching", "maximum": "Raise the maximum", "template": "Roll back the launch template", "subnets":
        "Add the subnets"}[vars.remedy]} in ${params.group}
      finding:
        object: ${params.group}
        harm: ${params.group} has ${steps.group.serving} of ${counted(steps.group.desired, "instance")}, and cannot grow.
        cause: >-
          The Auto Scaling group ${params.group} ${{"resume": "has launching suspended", "maximum": "has reached its maximum size",
          "template": "cannot launch from its launch template", "subnets":
          "finds no capacity or addresses in its subnets"}[vars.remedy]}.
        evidence:
          - '${steps.launch.error == "" ? "" : "Its last launch failed with: " + steps.launch.error}'
        advice: Check who changed the group last, and why.
        before: '${vars.remedy == "maximum" ? string(steps.group.most) : vars.remedy == "template" ? string(vars.current) : ""}'
        after: '${vars.remedy == "maximum" ? string(vars.most) : vars.remedy == "template" ? string(vars.version) : ""}'
      message: >-
        ${params.group} has ${steps.group.serving} of ${counted(steps.group.desired, "instance")} (maximum ${steps.group.most}).
        Its last launch failed with: ${listed(steps.launch.error, "nothing")}. It would ${{"resume": "resume launching, which is
        suspended", "maximum": "raise the maximum to " + string(vars.most), "template": "go back to version " +
        string(vars.version) + " of the launch template", "subnets": "add the subnets"}[vars.remedy]}. Check who changed the
        group last, and why.

act:
  - id: resume
    title: Resume launching
    when: vars.remedy == "resume"
    gate: Let ${params.group} launch instances again? Someone, or AWS after a day of failures, has suspended that.
    action: aws.call
    with: { service: autoscaling, operation: ResumeProcesses,
            params: { autoScalingGroupName: "${params.group}", scalingProcesses: [Launch] } }
    undo:
      - id: suspend
        title: Suspend launching again
        action: aws.call
        with: { service: autoscaling, operation: SuspendProcesses,
                params: { autoScalingGroupName: "${params.group}", scalingProcesses: [Launch] } }
  - id: back
    title: Make version ${vars.version} the default of the launch template
    when: vars.remedy == "template"
    gate: >-
      Launch from version ${vars.version} instead of ${vars.current}? This affects everything that uses this template's
      default.
    action: aws.call
    with: { service: ec2, operation: ModifyLaunchTemplate,
            params: { launchTemplateId: "${steps.group.followsDefault}", defaultVersion: "${string(vars.version)}" } }
    undo:
      - id: forward
        title: Set the default version back
        action: aws.call
        with: { service: ec2, operation: ModifyLaunchTemplate,
                params: { launchTemplateId: "${steps.group.followsDefault}", defaultVersion: "${string(vars.current)}" } }
  - id: widen
    title: Give the group more room
    when: vars.remedy in ["maximum", "subnets"]
    gate: >-
      Give ${params.group} a maximum of ${vars.remedy == "maximum" ? vars.most : steps.group.most} (now ${steps.group.most})?
      New subnets: ${vars.remedy == "subnets" ? params.addSubnets.join(", ") : "none"}. More instances cost more, and a
      new zone makes the group move instances there.
    run: group-widen
    with: { group: "${params.group}", cluster: "${steps.group.cluster}", nodeGroup: "${steps.group.nodeGroup}",
            from: "${steps.group.most}", to: "${vars.remedy == 'maximum' ? vars.most : steps.group.most}",
            subnets: "${steps.group.subnets}", added: "${vars.remedy == 'subnets' ? params.addSubnets : []}" }

verify:
  - { id: full, run: group-fills,
      with: { group: "${params.group}", most: "${vars.remedy == 'maximum' ? vars.most : 0}" } }
  - finish:
      outcome: done
      message: ${params.group} has the instances it wants. Make the same change in its source code, and check that new nodes join.
