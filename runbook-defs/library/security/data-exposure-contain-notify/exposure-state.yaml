block: exposure-state
title: Read whether a bucket or snapshot is public
summary: It reads only the bucket's own settings. A block of the whole account may keep it closed anyway.
region: ${params.region}
parameters:
  name: { type: string, description: Its name or id }
  kind: { type: string, description: The kind of resource }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - when: params.kind == "bucket"
    steps:
      - id: acl
        action: aws.call
        with: { service: s3, operation: GetBucketAcl,
                params: { bucket: "${params.name}" } }
        evidence: The ACL of the bucket
        keep: { open: 'result.grants.exists(g, g.grantee.uri.matches("/(AllUsers|AuthenticatedUsers)$"))' }
      - id: policy
        action: aws.call
        with: { service: s3, operation: GetBucketPolicyStatus,
                params: { bucket: "${params.name}" } }
        keep: { open: result.policyStatus.isPublic }
        on-failure: continue
      - id: blocked
        action: aws.call
        with: { service: s3, operation: GetPublicAccessBlock,
                params: { bucket: "${params.name}" } }
        evidence: What the bucket blocks
        keep:
          acls: result.publicAccessBlockConfiguration.ignorePublicAcls
          policy: result.publicAccessBlockConfiguration.restrictPublicBuckets
        on-failure: continue
      - assert: failure.policy in ["", "not-found"]
        message: The policy of ${params.name} cannot be read (${failure.policy}), so it may be public.
  - id: ebs
    when: params.kind == "ebs-snapshot"
    action: aws.call
    with: { service: ec2, operation: DescribeSnapshotAttribute,
            params: { snapshotId: "${params.name}", attribute: createVolumePermission } }
    evidence: Who may use the snapshot
    keep: { open: 'result.createVolumePermissions.exists(p, p.group == "all")' }
  - id: db
    when: params.kind == "db-snapshot"
    action: aws.call
    with: { service: rds, operation: DescribeDBSnapshotAttributes,
            params: { dbSnapshotIdentifier: "${params.name}" } }
    evidence: Who may restore the snapshot
    keep: { open: 'result.dbSnapshotAttributesResult.dbSnapshotAttributes.exists(a, "all" in a.attributeValues)' }
  - id: cluster
    when: params.kind == "cluster-snapshot"
    action: aws.call
    with: { service: rds, operation: DescribeDBClusterSnapshotAttributes,
            params: { dbClusterSnapshotIdentifier: "${params.name}" } }
    evidence: Who may restore the snapshot of the cluster
    keep: { open: 'result.dbClusterSnapshotAttributesResult.dbClusterSnapshotAttributes.exists(a, "all" in a.attributeValues)' }
outputs:
  open: >-
    (steps.acl.open.orValue(false) && !steps.blocked.acls.orValue(false))
    || (steps.policy.open.orValue(false) && !steps.blocked.policy.orValue(false))
    || steps.ebs.open.orValue(false) || steps.db.open.orValue(false) || steps.cluster.open.orValue(false)
