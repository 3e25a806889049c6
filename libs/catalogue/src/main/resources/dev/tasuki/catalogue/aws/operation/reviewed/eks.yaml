secret: [License.token]
looks:
  cluster: { by: DescribeCluster, with: { name: "${params.name}" } }
  addon: { by: DescribeAddon, with: { clusterName: "${params.clusterName}", addonName: "${params.addonName}" }, absent: [ResourceNotFoundException] }
  nodegroup: { by: DescribeNodegroup, with: { clusterName: "${params.clusterName}", nodegroupName: "${params.nodegroupName}" } }
changes:
  StartInsightsRefresh: { risk: temporary, repeat: safe, no-undo: It only runs an analysis. }
  UpdateClusterVersion:
    risk: dangerous
    repeat: token
    look: cluster
    facts: { version: result.cluster.version, status: result.cluster.status }
    after: { version: params.version, status: "'UPDATING'" }
  UpdateClusterConfig:
    risk: dangerous
    repeat: token
    look: cluster
    facts:
      publicAccess: result.cluster.resourcesVpcConfig.endpointPublicAccess
      privateAccess: result.cluster.resourcesVpcConfig.endpointPrivateAccess
      publicAccessCidrs: sort(result.cluster.resourcesVpcConfig.publicAccessCidrs)
    after:
      publicAccess: params.resourcesVpcConfig.endpointPublicAccess
      privateAccess: params.resourcesVpcConfig.endpointPrivateAccess
      publicAccessCidrs: sort(params.resourcesVpcConfig.publicAccessCidrs)
  CreateAddon: { risk: disruptive, repeat: token }
  UpdateAddon:
    risk: disruptive
    repeat: token
    look: addon
    facts: { addonVersion: result.addon.addonVersion }
    after: { addonVersion: params.addonVersion }
  DeleteAddon:
    risk: dangerous
    repeat: safe
    done: [ResourceNotFoundException]
    look: addon
    facts: { addonVersion: result.addon.addonVersion }
  UpdateNodegroupVersion:
    risk: disruptive
    repeat: token
    look: nodegroup
    facts: { releaseVersion: result.nodegroup.releaseVersion }
    after: { releaseVersion: params.releaseVersion }
  UpdateNodegroupConfig:
    risk: disruptive
    repeat: token
    look: nodegroup
    facts: { scalingConfig: result.nodegroup.scalingConfig }
    after: { scalingConfig: params.scalingConfig }
  CreateAccessEntry:
    risk: dangerous
    repeat: token
    undo: { by: DeleteAccessEntry, with: [clusterName, principalArn] }
  DeleteAccessEntry: { risk: dangerous, repeat: safe, done: [ResourceNotFoundException] }
  AssociateAccessPolicy:
    risk: dangerous
    repeat: safe
    undo: { by: DisassociateAccessPolicy, with: [clusterName, policyArn, principalArn] }
  DisassociateAccessPolicy: { risk: dangerous, repeat: safe, done: [ResourceNotFoundException] }
  DeletePodIdentityAssociation: { risk: dangerous, repeat: safe, done: [ResourceNotFoundException] }
