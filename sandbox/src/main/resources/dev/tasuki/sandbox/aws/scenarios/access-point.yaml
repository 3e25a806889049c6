# An access point of EFS. Its id is scripted, since moto chooses one at random. EFS refuses a token that it knows.
resources:
  points:
    fsap-0000000a: { AccessPointId: fsap-0000000a, FileSystemId: fs-0123abcd, PosixUser: { Uid: 0, Gid: 0, SecondaryGids: [7] } }
    fsap-0000000c: { AccessPointId: fsap-0000000c, FileSystemId: fs-0123abcd }
answers:
  - { operation: efs:DescribeAccessPoints, resource: "points/${request.AccessPointId}", answer: { AccessPoints: ["${resource}"] } }
  - { operation: efs:DescribeAccessPoints, when: { FileSystemId: fs-0123abcd }, answer: { AccessPoints: "${resources.points}" } }
  - { operation: efs:CreateAccessPoint, resource: points/fsap-0000000b, error: AccessPointAlreadyExists }
  - operation: efs:CreateAccessPoint
    create: points/fsap-0000000b
    set: { AccessPointId: fsap-0000000b, LifeCycleState: creating, ClientToken: "${request.ClientToken}" }
    then: [{ after-reads: 1, set: { LifeCycleState: available } }]
    answer: { AccessPointId: fsap-0000000b }
