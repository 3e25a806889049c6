# docdb and neptune have the same rows, for the operations that they have.
answers-secret: [DownloadDBLogFilePortion]
looks:
  cluster: { by: DescribeDBClusters, with: { dbClusterIdentifier: "${params.dbClusterIdentifier}" }, absent: [DBClusterNotFoundFault] }
  instance: { by: DescribeDBInstances, with: { dbInstanceIdentifier: "${params.dbInstanceIdentifier}" }, absent: [DBInstanceNotFound] }
  restored:
    by: DescribeDBInstances
    with: { dbInstanceIdentifier: "${params.targetDBInstanceIdentifier}" }
    absent: [DBInstanceNotFound]
  global: { by: DescribeGlobalClusters, with: { globalClusterIdentifier: "${params.globalClusterIdentifier}" } }
changes:
  FailoverDBCluster:
    risk: disruptive
    repeat: ask
    look: cluster
    facts:
      writer: result.dbClusters[0].dbClusterMembers.filter(m, m.isClusterWriter).map(m, m.dbInstanceIdentifier).join(', ')
      status: result.dbClusters[0].status
  RebootDBInstance:
    risk: disruptive
    repeat: ask
    look: instance
    facts:
      availabilityZone: result.dbInstances[0].availabilityZone
      status: result.dbInstances[0].dbInstanceStatus
  SwitchoverGlobalCluster:
    risk: dangerous
    repeat: ask
    look: global
    facts:
      primary: result.globalClusters[0].globalClusterMembers.filter(m, m.isWriter).map(m, m.dbClusterArn).join(', ')
      status: result.globalClusters[0].status
  FailoverGlobalCluster:
    risk: irreversible
    repeat: ask
    look: global
    facts:
      primary: result.globalClusters[0].globalClusterMembers.filter(m, m.isWriter).map(m, m.dbClusterArn).join(', ')
      status: result.globalClusters[0].status
  CreateDBInstance:
    risk: reversible
    repeat: probe
    look: instance
    probe:
      happened: result.dbInstances.exists(i, i.dbInstanceStatus == 'creating' || i.instanceCreateTime >= since)
      not-happened: size(result.dbInstances) == 0
      answer: { dbInstance: "${result.dbInstances[0]}" }
  RestoreDBInstanceFromDBSnapshot:
    risk: reversible
    repeat: probe
    look: instance
    probe:
      happened: result.dbInstances.exists(i, i.dbInstanceStatus == 'creating' || i.instanceCreateTime >= since)
      not-happened: size(result.dbInstances) == 0
      answer: { dbInstance: "${result.dbInstances[0]}" }
  RestoreDBInstanceToPointInTime:
    risk: reversible
    repeat: probe
    look: restored
    probe:
      happened: result.dbInstances.exists(i, i.dbInstanceStatus == 'creating' || i.instanceCreateTime >= since)
      not-happened: size(result.dbInstances) == 0
      answer: { dbInstance: "${result.dbInstances[0]}" }
  RestoreDBClusterFromSnapshot:
    risk: reversible
    repeat: probe
    look: cluster
    probe:
      happened: result.dbClusters.exists(c, c.clusterCreateTime >= since)
      not-happened: size(result.dbClusters) == 0
      answer: { dbCluster: "${result.dbClusters[0]}" }
  RestoreDBClusterToPointInTime:
    risk: reversible
    repeat: probe
    look: cluster
    probe:
      happened: result.dbClusters.exists(c, c.clusterCreateTime >= since)
      not-happened: size(result.dbClusters) == 0
      answer: { dbCluster: "${result.dbClusters[0]}" }
  # No one look covers all that it can change, and after a rename the name may be another instance's.
  ModifyDBInstance:
    risk: dangerous
    repeat: ask
    look: instance
    facts: { instance: "result.dbInstances[0].dbiResourceId" }
  StopDBInstance:
    risk: disruptive
    repeat: probe
    undo: { by: StartDBInstance, with: [dbInstanceIdentifier], asked: true }
    look: instance
    facts: { instance: "result.dbInstances[0].dbiResourceId" }
    probe:
      happened: result.dbInstances.exists(i, i.dbInstanceStatus in ['stopping', 'stopped'])
      not-happened: result.dbInstances.exists(i, i.dbInstanceStatus == 'available')
      answer: { dbInstance: "${result.dbInstances[0]}" }
  StartDBInstance:
    risk: disruptive
    repeat: probe
    look: instance
    facts: { instance: "result.dbInstances[0].dbiResourceId" }
    probe:
      happened: result.dbInstances.exists(i, i.dbInstanceStatus in ['starting', 'available'])
      not-happened: result.dbInstances.exists(i, i.dbInstanceStatus == 'stopped')
      answer: { dbInstance: "${result.dbInstances[0]}" }
  DeleteDBInstance:
    risk: irreversible
    repeat: ask
    look: instance
    facts: { instance: "result.dbInstances[0].dbiResourceId" }
  DeleteDBCluster:
    risk: irreversible
    repeat: ask
    look: cluster
    facts: { cluster: "result.dbClusters[0].dbClusterResourceId" }
  CreateDBSnapshot:
    risk: reversible
    repeat: safe
    no-undo: A snapshot harms nothing, and stays until somebody deletes it.
  CreateDBClusterSnapshot:
    risk: reversible
    repeat: safe
    no-undo: A snapshot harms nothing, and stays until somebody deletes it.
  ModifyDBSnapshotAttribute: { risk: dangerous, repeat: safe }
  ModifyDBClusterSnapshotAttribute: { risk: dangerous, repeat: safe }
  RegisterDBProxyTargets:
    risk: dangerous
    repeat: safe
    done: [DBProxyTargetAlreadyRegisteredFault]
    undo: { by: DeregisterDBProxyTargets, with: [dbProxyName, targetGroupName, dbInstanceIdentifiers, dbClusterIdentifiers], asked: true }
  DeregisterDBProxyTargets:
    risk: dangerous
    repeat: safe
    done: [DBProxyTargetNotFoundFault]
    undo: { by: RegisterDBProxyTargets, with: [dbProxyName, targetGroupName, dbInstanceIdentifiers, dbClusterIdentifiers], asked: true }
