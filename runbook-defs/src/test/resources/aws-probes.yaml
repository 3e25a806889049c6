# For each probe of the reviewed table: answers of its read, by what it must conclude from them.
# "now" is just before the lost request. Required texts among the params are "x", or their first word.
StartPlanExecution:
  happened: { items: [{ startTime: now+1s, executionAction: activate, executionRegion: x }] }
  cannot-tell: { items: [{ startTime: now-1h, executionAction: activate, executionRegion: x }] }
StartZonalShift:
  happened: { items: [{ startTime: now+1s, awayFrom: x, comment: x }] }
  cannot-tell: { items: [{ startTime: now+1s, awayFrom: other, comment: x }] }
TerminateInstanceInAutoScalingGroup:
  happened: { autoScalingInstances: [{ lifecycleState: "Terminating:Wait" }] }
  not-happened: { autoScalingInstances: [{ lifecycleState: InService }] }
  cannot-tell: {}
SubmitJob:
  happened: { jobSummaryList: [{ jobId: new, createdAt: 32503680000000 }, { jobId: old, createdAt: 1 }] }
  cannot-tell: { jobSummaryList: [{ jobId: old, createdAt: 1 }] }
CreateTrail:
  happened: { trail: { name: x, s3BucketName: x } }
  not-happened: {}
  cannot-tell: { trail: { name: x, s3BucketName: other } }
RestoreTableToPointInTime:
  happened: { table: { tableName: x, creationDateTime: now+1s } }
  not-happened: {}
  cannot-tell: { table: { tableName: x, creationDateTime: now-1h } }
ModifyVolume:
  params: { size: 200 }
  happened: { volumesModifications: [{ startTime: now+1s, targetSize: 200, targetIops: 3000 }] }
  not-happened: { volumesModifications: [{ startTime: now-24h, targetSize: 100 }] }
  cannot-tell: { volumesModifications: [{ startTime: now+1s, targetSize: 150 }] }
DetachVolume:
  happened: { volumes: [{ attachments: [] }] }
  not-happened: { volumes: [{ attachments: [{ state: attached, attachTime: now-1h }] }] }
  cannot-tell: { volumes: [{ attachments: [{ state: attached, attachTime: now+20s }] }] }
CreateSnapshot:
  params: { description: evidence }
  happened: { snapshots: [{ startTime: now+1s, description: evidence }] }
  not-happened: { snapshots: [{ startTime: now-1h, description: evidence }] }
  cannot-tell: { snapshots: [{ startTime: now+1s, description: nightly }] }
CreateReplicationGroup:
  happened: { replicationGroups: [{ replicationGroupCreateTime: now+1s }] }
  not-happened: {}
  cannot-tell: { replicationGroups: [{ replicationGroupCreateTime: now-1h }] }
StartReplay:
  happened: { replayName: x, eventSourceArn: x, replayStartTime: now+1s }
  not-happened: {}
  cannot-tell: { replayName: x, eventSourceArn: x, replayStartTime: now-1h }
CancelKeyDeletion:
  happened: { keyMetadata: { keyState: Disabled } }
  not-happened: { keyMetadata: { keyState: PendingDeletion } }
  cannot-tell: { keyMetadata: { keyState: Enabled } }
RotateKeyOnDemand:
  happened: { rotations: [{ rotationType: ON_DEMAND, rotationDate: now+1s }] }
  cannot-tell: { rotations: [{ rotationType: ON_DEMAND, rotationDate: now-1h }] }
CreateDBInstance:
  happened: { dbInstances: [{ dbInstanceStatus: creating }] }
  not-happened: {}
  cannot-tell: { dbInstances: [{ dbInstanceStatus: available, instanceCreateTime: now-1h }] }
RestoreDBInstanceFromDBSnapshot:
  happened: { dbInstances: [{ dbInstanceStatus: available, instanceCreateTime: now+5m }] }
  not-happened: {}
  cannot-tell: { dbInstances: [{ dbInstanceStatus: deleting, instanceCreateTime: now-1h }] }
RestoreDBInstanceToPointInTime:
  happened: { dbInstances: [{ dbInstanceStatus: creating }] }
  not-happened: {}
  cannot-tell: { dbInstances: [{ dbInstanceStatus: available, instanceCreateTime: now-1h }] }
RestoreDBClusterFromSnapshot:
  happened: { dbClusters: [{ clusterCreateTime: now+1s }] }
  not-happened: {}
  cannot-tell: { dbClusters: [{ clusterCreateTime: now-1h }] }
RestoreDBClusterToPointInTime:
  happened: { dbClusters: [{ clusterCreateTime: now+1s }] }
  not-happened: {}
  cannot-tell: { dbClusters: [{ clusterCreateTime: now-1h }] }
StopDBInstance:
  happened: { dbInstances: [{ dbInstanceStatus: stopping }] }
  not-happened: { dbInstances: [{ dbInstanceStatus: available }] }
  cannot-tell: { dbInstances: [{ dbInstanceStatus: starting }] }
StartDBInstance:
  happened: { dbInstances: [{ dbInstanceStatus: starting }] }
  not-happened: { dbInstances: [{ dbInstanceStatus: stopped }] }
  cannot-tell: {}
RequestServiceQuotaIncrease:
  params: { desiredValue: 64 }
  happened: { requestedQuotas: [{ created: now+1s, desiredValue: 64 }] }
  not-happened: { requestedQuotas: [{ created: now-1h, desiredValue: 64 }] }
  cannot-tell: { requestedQuotas: [{ created: now+1s, desiredValue: 32 }] }
UpdateIPSet:
  params: { addresses: [b, a] }
  happened: { lockToken: next, ipSet: { addresses: [a, b] } }
  not-happened: { lockToken: x }
  cannot-tell: { lockToken: next, ipSet: { addresses: [a] } }
