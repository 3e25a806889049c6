# Clusters of DocumentDB and Neptune, as the API of RDS describes them. Each refuses parameters that its own model lacks.
resources:
  clusters:
    documents: { DBClusterIdentifier: documents, DbClusterResourceId: cluster-DOC, Engine: docdb, Status: available, Port: 27017,
                 DBClusterParameterGroup: without-tls, IAMDatabaseAuthenticationEnabled: false, DBClusterMembers: [{ DBInstanceIdentifier: documents-a }] }
    graph: { DBClusterIdentifier: graph, DbClusterResourceId: cluster-GRAPH, Engine: neptune, Status: available, Port: 8182,
             DBClusterParameterGroup: audited, CopyTagsToSnapshot: true, DBClusterMembers: [{ DBInstanceIdentifier: graph-a }] }
  instances:
    documents-a: { DBInstanceIdentifier: documents-a, Engine: docdb, DBInstanceClass: db.r6g.large, PubliclyAccessible: false }
    graph-a: { DBInstanceIdentifier: graph-a, Engine: neptune, DBInstanceClass: db.r6g.large }
answers:
  - { operation: rds:DescribeDBClusters, answer: { DBClusters: "${resources.clusters}" } }
  - { operation: rds:DescribeDBInstances, answer: { DBInstances: "${resources.instances}" } }
  - { operation: rds:RestoreDBClusterToPointInTime, when: { DBClusterParameterGroupName: without-tls }, error: InvalidParameterCombination }
  - { operation: rds:RestoreDBClusterToPointInTime, when: { EnableIAMDatabaseAuthentication: false }, error: InvalidParameterCombination }
  - { operation: rds:RestoreDBClusterToPointInTime, when: { CopyTagsToSnapshot: true }, error: InvalidParameterCombination }
  - { operation: rds:CreateDBInstance, when: { PubliclyAccessible: false }, error: InvalidParameterCombination }
  - operation: rds:RestoreDBClusterToPointInTime
    create: clusters/${request.DBClusterIdentifier}
    set: { DBClusterIdentifier: "${request.DBClusterIdentifier}", Status: available, TagList: "${request.Tags}" }
    answer: { DBCluster: "${resource}" }
  - operation: rds:ModifyDBCluster
    resource: clusters/${request.DBClusterIdentifier}
    set: { DBClusterParameterGroup: "${request.DBClusterParameterGroupName}" }
    answer: { DBCluster: "${resource}" }
  - operation: rds:CreateDBInstance
    create: instances/${request.DBInstanceIdentifier}
    set: { DBInstanceIdentifier: "${request.DBInstanceIdentifier}", DBInstanceStatus: available, TagList: "${request.Tags}" }
    answer: { DBInstance: "${resource}" }
