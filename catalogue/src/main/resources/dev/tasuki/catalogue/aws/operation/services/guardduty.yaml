GetFindings:
  takes:
    detectorId: { text: The detector., example: "12abc34d567e8fa901bc2d34e56789f0" }
    findingIds: { texts: The findings., example: "[ 1ab92989eaf0e742df4a014d5EXAMPLE ]", min: 1, max: 50 }
  answers:
    findings: { records: The findings. }
    findings.id: { text: Its id., example: "1ab92989eaf0e742df4a014d5EXAMPLE" }
    findings.type: { text: Its type., example: "UnauthorizedAccess:IAMUser/ConsoleLogin" }
    findings.severity: { real: "How bad it is, from 1 to 10.", example: "8.0" }
    findings.title: { text: What it says., example: Unusual console login }
    findings.resource: { record: What it is about. }
    findings.resource.accessKeyDetails: { record: The identity; its fields are empty if it is about none. }
    findings.resource.accessKeyDetails.accessKeyId: { text: The access key., example: AKIAIOSFODNN7EXAMPLE }
    findings.resource.accessKeyDetails.userName: { text: The user or role., example: deploy }
    findings.resource.accessKeyDetails.userType: { text: "IAMUser, AssumedRole, Root and others.", example: IAMUser }
    findings.resource.accessKeyDetails.principalId: { text: AWS's id of it., example: AIDACKCEVSQ6C2EXAMPLE }
