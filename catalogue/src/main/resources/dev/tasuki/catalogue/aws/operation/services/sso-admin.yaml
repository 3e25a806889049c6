ListAccountAssignmentsForPrincipal:
  takes:
    instanceArn: { text: The instance of Identity Center., example: "arn:aws:sso:::instance/ssoins-1" }
    principalId: { text: The user or group., example: "92677234-a0b1" }
    principalType: { text: What it is., example: USER, one-of: [USER, GROUP] }
  answers:
    accountAssignments: { records: What it may enter. }
    accountAssignments.accountId: { text: The account., example: "111122223333" }
    accountAssignments.permissionSetArn: { text: With which permissions., example: "arn:aws:sso:::permissionSet/ssoins-1/ps-1" }
    accountAssignments.principalId: { text: Through whom., example: "92677234-a0b1" }
    accountAssignments.principalType: { text: USER or GROUP., example: USER }
DeleteAccountAssignment:
  takes:
    instanceArn: { text: The instance of Identity Center., example: "arn:aws:sso:::instance/ssoins-1" }
    targetId: { text: The account., example: "111122223333" }
    targetType: { text: What that is., example: AWS_ACCOUNT, one-of: [AWS_ACCOUNT] }
    permissionSetArn: { text: The permissions., example: "arn:aws:sso:::permissionSet/ssoins-1/ps-1" }
    principalType: { text: Whose., example: USER, one-of: [USER, GROUP] }
    principalId: { text: The user or group., example: "92677234-a0b1" }
  answers:
    accountAssignmentDeletionStatus: { record: How far it is. }
    accountAssignmentDeletionStatus.status: { text: "IN_PROGRESS, FAILED or SUCCEEDED.", example: IN_PROGRESS }
    accountAssignmentDeletionStatus.requestId: { text: Its id., example: "2f0b7a4e" }
CreateAccountAssignment:
  takes: sso-admin DeleteAccountAssignment
  answers:
    accountAssignmentCreationStatus: { record: How far it is. }
    accountAssignmentCreationStatus.status: { text: "IN_PROGRESS, FAILED or SUCCEEDED.", example: IN_PROGRESS }
    accountAssignmentCreationStatus.requestId: { text: Its id., example: "2f0b7a4e" }
