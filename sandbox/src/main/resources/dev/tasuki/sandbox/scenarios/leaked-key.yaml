runbook: compromised-identity-contain
story:
  en: The access key of a build user has leaked, and a stranger has made a session with it.
  ja: ビルド用ユーザーのアクセスキーが漏えいし、第三者がそのキーでセッションを作成しました。
configuration: { accounts: { prod: { regions: [us-east-1] } } }    # added to the list; the calls to IAM are there
aws:
  setup:
    - { operation: "iam:CreateUser", with: { UserName: ci-$ROUND } }
    - { operation: "iam:CreateAccessKey", with: { UserName: ci-$ROUND } }
  answers:
    - operation: cloudtrail:LookupEvents
      when: { LookupAttributes: [{ AttributeKey: AccessKeyId }] }
      answer:
        Events:
          - { EventName: RunInstances, CloudTrailEvent: '{"sourceIPAddress": "203.0.113.9"}' }
          - { EventName: GetFederationToken, CloudTrailEvent: '{"sourceIPAddress": "203.0.113.9"}' }
    - operation: iam:SimulatePrincipalPolicy
      when: { PolicySourceArn: "arn:aws:iam::123456789012:user/ci-$ROUND" }
      answer: { EvaluationResults: [{ EvalActionName: "s3:GetObject", EvalDecision: explicitDeny }] }
    - operation: iam:SimulatePrincipalPolicy
      answer: { EvaluationResults: [{ EvalActionName: "${request.ActionNames.0}", EvalDecision: allowed }] }
watch:
  keys: { operation: "iam:ListAccessKeys", with: { UserName: ci-$ROUND } }
  policies: { operation: "iam:ListUserPolicies", with: { UserName: ci-$ROUND } }
alert:
  source: guardduty
  name: UnauthorizedAccess:IAMUser/MaliciousIPCaller
  account: "123456789012"
  labels: { userType: IAMUser, userName: ci-$ROUND, accessKeyId: "${vars.keys.AccessKeyMetadata[0].AccessKeyId}" }
finding: [203.0.113.9, RunInstances]
params: { watch: 5s }
kill-at: iam:UpdateAccessKey
recovered:
  - vars.keys.AccessKeyMetadata[0].Status == "Inactive"
  - vars.policies.PolicyNames.exists(name, name.startsWith("tasuki-contain-"))
undo:
  at: iam:PutUserPolicy
  restores:
    - vars.keys.AccessKeyMetadata[0].Status
    - vars.policies.?PolicyNames.orValue([])
