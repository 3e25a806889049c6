reads: [IsMemberInGroups]
not-secret: ["*"]
