block: eks-update
title: Wait for the end of an update of EKS
summary: For updates that aws.call began. The actions aws.eks.update-* wait by themselves.
parameters:
  update: { type: string, description: The update id that EKS returned }
  nodegroup: { type: string, optional: true, description: The node group if one is updated }
  addon: { type: string, optional: true, description: The add-on if one is updated }
  within: { type: duration, default: 45m, description: How long it may take }
steps:
  - id: update
    action: aws.call
    with:
      service: eks
      operation: DescribeUpdate
      params:
        name: ${target.eks}
        updateId: ${params.update}
        nodegroupName: ${params.nodegroup}
        addonName: ${params.addon}
    until: result.update.status == "Successful"
    status: the update is ${result.update.status}
    give-up:
      when: result.update.status in ["Failed", "Cancelled"]
      message: The update is ${result.update.status}. ${result.update.errors.map(e, e.errorMessage).join(" ")}
    within: ${params.within}
