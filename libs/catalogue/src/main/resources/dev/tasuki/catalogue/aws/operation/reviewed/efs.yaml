looks:
  system: { by: DescribeFileSystems, with: { fileSystemId: "${params.fileSystemId}" } }
changes:
  UpdateFileSystem:
    risk: disruptive
    repeat: safe
    look: system
    facts: { throughputMode: "result.fileSystems[0].throughputMode" }
    after: { throughputMode: params.throughputMode }
  CreateMountTarget: { risk: reversible, repeat: safe }
  ModifyMountTargetSecurityGroups: { risk: disruptive, repeat: safe }
