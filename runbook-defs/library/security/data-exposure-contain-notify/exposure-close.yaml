block: exposure-close
title: Remove public access from a bucket or snapshot
region: ${params.region}
parameters:
  name: { type: string, description: Its name or id }
  kind: { type: string, description: The kind of resource }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - when: params.kind == "bucket"
    steps:
      - id: bucket                        # its policy and ACL stay as they are, as evidence
        title: Block all public access to the bucket
        action: aws.call
        with: { service: s3, operation: PutPublicAccessBlock,
                params: { bucket: "${params.name}", publicAccessBlockConfiguration: {
                          blockPublicAcls: true, ignorePublicAcls: true, blockPublicPolicy: true, restrictPublicBuckets: true } } }
        undo: { none: Tasuki never makes data public again. }
      - id: bucketClosed
        action: aws.call
        with: { service: s3, operation: GetPublicAccessBlock,
                params: { bucket: "${params.name}" } }
        until: result.publicAccessBlockConfiguration.ignorePublicAcls && result.publicAccessBlockConfiguration.restrictPublicBuckets
        status: >-
          ${result.publicAccessBlockConfiguration.ignorePublicAcls && result.publicAccessBlockConfiguration.restrictPublicBuckets ? "public
          access is blocked" : "public access is NOT blocked"}
        within: 5m
  - when: params.kind == "ebs-snapshot"
    steps:
      - id: volume
        title: Make the snapshot of EBS private
        action: aws.call
        with: { service: ec2, operation: ModifySnapshotAttribute,
                params: { snapshotId: "${params.name}", createVolumePermission: { remove: [ { group: all } ] } } }
        undo: { none: Tasuki never makes data public again. }
      - id: volumeClosed
        action: aws.call
        with: { service: ec2, operation: DescribeSnapshotAttribute,
                params: { snapshotId: "${params.name}", attribute: createVolumePermission } }
        until: result.createVolumePermissions.all(p, p.group != "all")
        status: '${result.createVolumePermissions.exists(p, p.group == "all") ? "public access is still allowed" : "public access is removed"}'
        within: 5m
  - when: params.kind == "db-snapshot"
    steps:
      - id: database
        title: Make the snapshot of RDS private
        action: aws.call
        with: { service: rds, operation: ModifyDBSnapshotAttribute,
                params: { dbSnapshotIdentifier: "${params.name}", attributeName: restore, valuesToRemove: [all] } }
        undo: { none: Tasuki never makes data public again. }
      - id: databaseClosed
        action: aws.call
        with: { service: rds, operation: DescribeDBSnapshotAttributes,
                params: { dbSnapshotIdentifier: "${params.name}" } }
        until: result.dbSnapshotAttributesResult.dbSnapshotAttributes.all(a, !("all" in a.attributeValues))
        status: >-
          ${result.dbSnapshotAttributesResult.dbSnapshotAttributes.exists(a, "all" in a.attributeValues) ? "public access is still allowed"
          : "public access is removed"}
        within: 5m
  - when: params.kind == "cluster-snapshot"
    steps:
      - id: aurora
        title: Make the snapshot of the cluster private
        action: aws.call
        with: { service: rds, operation: ModifyDBClusterSnapshotAttribute,
                params: { dbClusterSnapshotIdentifier: "${params.name}", attributeName: restore, valuesToRemove: [all] } }
        undo: { none: Tasuki never makes data public again. }
      - id: auroraClosed
        action: aws.call
        with: { service: rds, operation: DescribeDBClusterSnapshotAttributes,
                params: { dbClusterSnapshotIdentifier: "${params.name}" } }
        until: result.dbClusterSnapshotAttributesResult.dbClusterSnapshotAttributes.all(a, !("all" in a.attributeValues))
        status: >-
          ${result.dbClusterSnapshotAttributesResult.dbClusterSnapshotAttributes.exists(a, "all" in a.attributeValues) ? "public access is
          still allowed" : "public access is removed"}
        within: 5m
