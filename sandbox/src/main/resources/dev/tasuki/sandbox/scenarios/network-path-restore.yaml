runbook: network-path-restore
story:
  en: Somebody has removed the rule that lets the applications reach their database.
  ja: アプリケーションからデータベースへの通信を許可するルールが削除されました。
aws:
  setup:
    - { operation: "ec2:CreateSecurityGroup", with: { GroupName: db-$ROUND, Description: The database } }
  answers:
    - operation: config:GetResourceConfigHistory
      answer:
        configurationItems:
          - configuration: >-
              {"ipPermissions": [{"ipProtocol": "tcp", "fromPort": 5432, "toPort": 5432,
              "ipv4Ranges": [{"cidrIp": "10.0.0.0/16"}], "ipRanges": ["10.0.0.0/16"]}],
              "ipPermissionsEgress": [{"ipProtocol": "-1", "ipv4Ranges": [{"cidrIp": "0.0.0.0/0"}]}]}
watch:
  groups: { operation: "ec2:DescribeSecurityGroups", with: { Filters: [{ Name: group-name, Values: [db-$ROUND] }] } }
alert:
  source: eventbridge
  name: AWS API Call via CloudTrail
  account: "123456789012"
  labels: { source: aws.ec2 }
  detail:
    eventSource: ec2.amazonaws.com
    eventName: RevokeSecurityGroupIngress
    eventTime: ${now}
    requestParameters: { groupId: "${vars.groups.SecurityGroups[0].GroupId}" }
finding: [has lost TCP 5432 from 10.0.0.0/16]
params: { host: 127.0.0.1, port: $WEB_PORT }
kill-at: ec2:AuthorizeSecurityGroupIngress
recovered:
  - vars.groups.SecurityGroups[0].IpPermissions.map(p, [p.FromPort, p.IpRanges[0].CidrIp]) == [[5432, "10.0.0.0/16"]]
undo:
  at: ec2:AuthorizeSecurityGroupIngress
  restores:
    - vars.groups.SecurityGroups
