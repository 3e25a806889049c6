GetUser:
  takes:
    userName: { text: The IAM user., example: deploy, min: 1, max: 64 }
  answers:
    user: { record: The user. }
    user.userName: { text: Its name., example: deploy }
    user.arn: { text: Its ARN., example: "arn:aws:iam::111122223333:user/deploy" }
    user.createDate: { moment: When it was made. }
    user.passwordLastUsed: { moment: When it last signed in; the epoch for never. }
GetRole:
  takes:
    roleName: { text: The IAM role., example: api, min: 1, max: 64 }
  answers:
    role: { record: The role. }
    role.roleName: { text: Its name., example: api }
    role.arn: { text: Its ARN., example: "arn:aws:iam::111122223333:role/api" }
    role.path: { text: "Its path: /aws-service-role/ for a service-linked one.", example: "/" }
    role.assumeRolePolicyDocument: { text: "Who may take it, as JSON.", example: "{}", max: 8192 }
    role.createDate: { moment: When it was made. }
    role.roleLastUsed: { record: Its last use. }
    role.roleLastUsed.lastUsedDate: { moment: When; the epoch for never. }
    role.roleLastUsed.region: { text: Where., example: eu-west-1 }
ListAccessKeys:
  takes:
    userName: { text: The IAM user., example: deploy, min: 1, max: 64 }
  answers:
    accessKeyMetadata: { records: Its keys. }
    accessKeyMetadata.accessKeyId: { text: The key., example: AKIAIOSFODNN7EXAMPLE }
    accessKeyMetadata.status: { text: Active or Inactive., example: Active }
    accessKeyMetadata.createDate: { moment: When it was made. }
GetAccessKeyLastUsed:
  takes:
    accessKeyId: { text: The key., example: AKIAIOSFODNN7EXAMPLE }
  answers:
    userName: { text: The user it belongs to., example: deploy }
    accessKeyLastUsed: { record: Its last use. }
    accessKeyLastUsed.lastUsedDate: { moment: When; the epoch for never. }
    accessKeyLastUsed.serviceName: { text: Of which service., example: s3 }
    accessKeyLastUsed.region: { text: Where., example: eu-west-1 }
ListAttachedUserPolicies:
  takes:
    userName: { text: The IAM user., example: deploy, min: 1, max: 64 }
  answers:
    attachedPolicies: { records: Its managed policies. }
    attachedPolicies.policyName: { text: Name., example: AdministratorAccess }
    attachedPolicies.policyArn: { text: ARN., example: "arn:aws:iam::aws:policy/AdministratorAccess" }
ListUserPolicies:
  takes:
    userName: { text: The IAM user., example: deploy, min: 1, max: 64 }
  answers:
    policyNames: { texts: Its inline policies., example: "[ s3-full ]" }
ListGroupsForUser:
  takes:
    userName: { text: The IAM user., example: deploy, min: 1, max: 64 }
  answers:
    groups: { records: Its groups. }
    groups.groupName: { text: Name., example: admins }
ListAttachedRolePolicies:
  takes:
    roleName: { text: The IAM role., example: api, min: 1, max: 64 }
  answers: iam ListAttachedUserPolicies
ListRolePolicies:
  takes:
    roleName: { text: The IAM role., example: api, min: 1, max: 64 }
  answers:
    policyNames: { texts: Its inline policies., example: "[ s3-full ]" }
GetLoginProfile:
  takes:
    userName: { text: The IAM user., example: deploy, min: 1, max: 64 }
  answers:
    loginProfile: { record: How it signs in to the console; the call fails if it cannot. }
    loginProfile.userName: { text: Its name., example: deploy }
    loginProfile.createDate: { moment: Since when. }
SimulatePrincipalPolicy:
  takes:
    policySourceArn: { text: The user or role., example: "arn:aws:iam::111122223333:role/api" }
    actionNames: { texts: What it would do., example: '[ "s3:GetObject" ]', min: 1, max: 50 }
    resourceArns: { texts: With what., example: '[ "*" ]', optional: true }
  answers:
    evaluationResults: { records: What would come of it. }
    evaluationResults.evalActionName: { text: The action., example: "s3:GetObject" }
    evaluationResults.evalDecision: { text: "allowed, explicitDeny or implicitDeny.", example: explicitDeny }
DeleteLoginProfile:
  takes:
    userName: { text: The IAM user., example: deploy, min: 1, max: 64 }
DeleteAccessKey:
  takes:
    userName: { text: The IAM user., example: deploy, min: 1, max: 64 }
    accessKeyId: { text: The key., example: AKIAIOSFODNN7EXAMPLE }
DetachUserPolicy:
  takes:
    userName: { text: The IAM user., example: deploy, min: 1, max: 64 }
    policyArn: { text: The policy., example: "arn:aws:iam::aws:policy/AdministratorAccess" }
DetachRolePolicy:
  takes:
    roleName: { text: The IAM role., example: api, min: 1, max: 64 }
    policyArn: { text: The policy., example: "arn:aws:iam::aws:policy/AdministratorAccess" }
DeleteUserPolicy:
  takes:
    userName: { text: The IAM user., example: deploy, min: 1, max: 64 }
    policyName: { text: The inline policy., example: s3-full }
DeleteUser:
  takes:
    userName: { text: The IAM user., example: deploy, min: 1, max: 64 }
