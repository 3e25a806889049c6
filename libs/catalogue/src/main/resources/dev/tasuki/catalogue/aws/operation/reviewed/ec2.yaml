answers-secret:
  - CreateKeyPair
  - ExportClientVpnClientConfiguration
  - ExportVerifiedAccessInstanceClientConfiguration
  - GetInstanceUefiData
  - GetPasswordData
  - GetVpnConnectionDeviceSampleConfiguration
not-secret: [description, launchSpecification, tunnelOptions]
secret: [IpamExternalResourceVerificationToken.tokenValue]
looks:
  instances: { by: DescribeInstances, with: { instanceIds: "${params.instanceIds}" } }
  volume: { by: DescribeVolumes, with: { volumeIds: ["${params.volumeId}"] }, absent: [InvalidVolume.NotFound] }
  modifications:
    by: DescribeVolumesModifications
    with: { volumeIds: ["${params.volumeId}"] }
    absent: [InvalidVolumeModification.NotFound]
  snapshots:
    by: DescribeSnapshots
    with: { ownerIds: [self], filters: [{ name: volume-id, values: ["${params.volumeId}"] }] }
  routes: { by: DescribeRouteTables, with: { routeTableIds: ["${params.routeTableId}"] } }
  acl: { by: DescribeNetworkAcls, with: { networkAclIds: ["${params.networkAclId}"] } }
  interface: { by: DescribeNetworkInterfaces, with: { networkInterfaceIds: ["${params.networkInterfaceId}"] } }
changes:
  RunInstances: { risk: disruptive, repeat: token }
  StartInstances: { risk: disruptive, repeat: safe }
  StopInstances:
    risk: disruptive
    repeat: safe
    undo: { by: StartInstances, with: [instanceIds], asked: true }
  RebootInstances: { risk: disruptive, repeat: ask }
  TerminateInstances:
    risk: irreversible
    repeat: safe
    look: instances
    facts:
      volumesDeleted: sort(flatten(result.reservations.map(r, flatten(r.instances.map(i, i.blockDeviceMappings.filter(b, b.ebs.deleteOnTermination).map(b, b.ebs.volumeId))))))
  ModifyInstanceAttribute: { risk: dangerous, repeat: safe }
  ModifyLaunchTemplate: { risk: disruptive, repeat: token }
  CreateCapacityReservation: { risk: disruptive, repeat: ask }
  # No undo: it may have overwritten a value.
  CreateTags: { risk: reversible, repeat: safe }
  DeleteTags: { risk: disruptive, repeat: safe }

  ModifyVolume:
    risk: disruptive
    repeat: probe
    look: volume
    facts: { size: "result.volumes[0].size", type: "result.volumes[0].volumeType" }
    probe:
      look: modifications
      happened: >-
        result.volumesModifications.exists(m, m.startTime >= since && m.modificationState != 'failed'
        && (!has(params.size) || m.targetSize == params.size)
        && (!has(params.iops) || m.targetIops == params.iops)
        && (!has(params.throughput) || m.targetThroughput == params.throughput)
        && (!has(params.volumeType) || m.targetVolumeType == params.volumeType))
      not-happened: result.volumesModifications.all(m, m.startTime < since)
      answer: { volumeModification: "${result.volumesModifications.filter(m, m.startTime >= since)[0]}" }
  # By the time of a repeat the volume may be attached to its next instance.
  DetachVolume:
    risk: dangerous
    repeat: probe
    look: volume
    facts: { instances: "sort(flatten(result.volumes.map(v, v.attachments.map(a, a.instanceId))))" }
    probe:
      happened: result.volumes.exists(v, v.attachments.all(a, a.state in ['detaching', 'detached']))
      not-happened: result.volumes.exists(v, size(v.attachments) == 1 && v.attachments.all(a, a.state == 'attached' && a.attachTime < since && (!has(params.instanceId) || a.instanceId == params.instanceId)))
      answer: { volumeId: "${params.volumeId}", state: detaching }
  EnableVolumeIO: { risk: dangerous, repeat: safe }
  DeleteVolume:
    risk: irreversible
    repeat: safe
    done: [InvalidVolume.NotFound]
    look: volume
    facts: { size: "result.volumes[0].size" }
  CreateSnapshot:
    risk: reversible
    repeat: probe
    no-undo: A snapshot harms nothing, and stays until somebody deletes it.
    look: snapshots
    probe:
      happened: "result.snapshots.exists_one(s, s.startTime >= since && s.description == (has(params.description) ? params.description : ''))"
      not-happened: result.snapshots.all(s, s.startTime < since)
      answer: { volumeId: "${params.volumeId}", snapshotId: "${result.snapshots.filter(s, s.startTime >= since && s.description == (has(params.description) ? params.description : ''))[0].snapshotId}" }
  CreateSnapshots:
    risk: reversible
    repeat: ask
    no-undo: A snapshot harms nothing, and stays until somebody deletes it.
  DeleteSnapshot: { risk: irreversible, repeat: safe, done: [InvalidSnapshot.NotFound] }
  # Nobody can lift a lock in compliance mode.
  LockSnapshot: { risk: irreversible, repeat: safe }
  ModifySnapshotAttribute: { risk: dangerous, repeat: safe }

  CreateSecurityGroup: { risk: reversible, repeat: safe }
  AuthorizeSecurityGroupIngress:
    risk: disruptive
    repeat: safe
    done: [InvalidPermission.Duplicate]
    undo:
      by: RevokeSecurityGroupIngress
      with: [groupId, groupName, ipPermissions, cidrIp, fromPort, toPort, ipProtocol, sourceSecurityGroupName, sourceSecurityGroupOwnerId]
      asked: true
  AuthorizeSecurityGroupEgress:
    risk: disruptive
    repeat: safe
    done: [InvalidPermission.Duplicate]
    undo: { by: RevokeSecurityGroupEgress, with: [groupId, ipPermissions], asked: true }
  RevokeSecurityGroupIngress:
    risk: disruptive
    repeat: safe
    done: [InvalidPermission.NotFound, InvalidSecurityGroupRuleId.NotFound]
  RevokeSecurityGroupEgress:
    risk: disruptive
    repeat: safe
    done: [InvalidPermission.NotFound, InvalidSecurityGroupRuleId.NotFound]
  ModifySecurityGroupRules: { risk: disruptive, repeat: safe }
  ModifyNetworkInterfaceAttribute:
    risk: dangerous
    repeat: safe
    look: interface
    facts: { instance: "result.networkInterfaces[0].attachment.instanceId" }
  # "Already exists" does not mean done for entries and routes: the one there may say something else.
  # EC2 refuses it for an interface that is attached.
  DeleteNetworkInterface: { risk: dangerous, repeat: safe, done: [InvalidNetworkInterfaceID.NotFound] }
  CreateNetworkAclEntry: { risk: dangerous, repeat: safe }
  ReplaceNetworkAclEntry:
    risk: dangerous
    repeat: safe
    look: acl
    facts: { subnets: "sort(flatten(result.networkAcls.map(n, n.associations.map(a, a.subnetId))))" }
  DeleteNetworkAclEntry: { risk: dangerous, repeat: safe, done: [InvalidNetworkAclEntry.NotFound] }
  CreateRoute:
    risk: dangerous
    repeat: safe
    look: routes
    facts: { subnets: "sort(flatten(result.routeTables.map(t, t.associations.map(a, a.subnetId))))" }
  ReplaceRoute:
    risk: dangerous
    repeat: safe
    look: routes
    facts: { subnets: "sort(flatten(result.routeTables.map(t, t.associations.map(a, a.subnetId))))" }
  DeleteRoute:
    risk: dangerous
    repeat: safe
    done: [InvalidRoute.NotFound]
    look: routes
    facts: { subnets: "sort(flatten(result.routeTables.map(t, t.associations.map(a, a.subnetId))))" }
  ModifyVpcEndpoint: { risk: dangerous, repeat: safe }
  CreateTransitGatewayRoute: { risk: dangerous, repeat: safe }
  ReplaceTransitGatewayRoute: { risk: dangerous, repeat: safe }
  DeleteTransitGatewayRoute: { risk: dangerous, repeat: safe, done: [InvalidRoute.NotFound] }
  DisableTransitGatewayRouteTablePropagation:
    risk: dangerous
    repeat: safe
    undo:
      by: EnableTransitGatewayRouteTablePropagation
      with: [transitGatewayRouteTableId, transitGatewayAttachmentId, transitGatewayRouteTableAnnouncementId]
      asked: true
  EnableTransitGatewayRouteTablePropagation: { risk: dangerous, repeat: safe }
  # From a pool of addresses each call takes another block.
  AssociateVpcCidrBlock: { risk: dangerous, repeat: ask }
  CreateSubnet: { risk: disruptive, repeat: ask }
  ReleaseAddress: { risk: irreversible, repeat: safe, done: [InvalidAllocationID.NotFound] }

  CreateNetworkInsightsPath: { risk: temporary, repeat: token, no-undo: It only runs an analysis. }
  StartNetworkInsightsAnalysis: { risk: temporary, repeat: token, no-undo: It only runs an analysis. }
  DeleteNetworkInsightsAnalysis:
    risk: temporary
    repeat: safe
    done: [InvalidNetworkInsightsAnalysisId.NotFound]
    no-undo: It only removes what was created for an analysis.
  DeleteNetworkInsightsPath:
    risk: temporary
    repeat: safe
    done: [InvalidNetworkInsightsPathId.NotFound]
    no-undo: It only removes what was created for an analysis.
