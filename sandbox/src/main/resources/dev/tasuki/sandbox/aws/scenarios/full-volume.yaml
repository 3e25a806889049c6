# A volume whose modification takes a while, and that refuses a second one.
resources:
  volumes:
    vol-0123456789abcdef0: { VolumeId: vol-0123456789abcdef0, VolumeType: gp3, Size: 100, Iops: 3000, Throughput: 125, modified: false }
answers:
  - { operation: ec2:ModifyVolume, when: { DryRun: true }, error: DryRunOperation, status: 412 }
  - operation: ec2:ModifyVolume
    resource: volumes/${request.VolumeId}
    while: { modified: false }
    set:
      modified: true
      ModificationState: modifying
      StartTime: ${now}
      TargetSize: ${request.Size}
      TargetIops: ${request.Iops}
      TargetThroughput: ${request.Throughput}
    then:
      - after-reads: 3
        set: { ModificationState: optimizing, Size: "${request.Size}", Iops: "${request.Iops}", Throughput: "${request.Throughput}" }
    answer: { VolumeModification: "${resource}" }
  - { operation: ec2:ModifyVolume, error: IncorrectModificationState }
  - operation: ec2:DescribeVolumes
    resource: volumes/${request.VolumeIds.0}
    answer: { Volumes: ["${resource}"] }
  - operation: ec2:DescribeVolumesModifications
    resource: volumes/${request.VolumeIds.0}
    while: { modified: true }
    answer: { VolumesModifications: ["${resource}"] }
  - { operation: ec2:DescribeVolumesModifications, error: InvalidVolumeModification.NotFound }
