# Everything that begins with "planted-" must be found nowhere.
resources:
  functions:
    shop: { FunctionName: shop, Description: "LARGE", Environment: { Variables: { KEY: planted-variable } } }
  databases:
    orders:
      DBInstanceIdentifier: orders
      PendingModifiedValues: { MasterUserPassword: planted-pending-password }
answers:
  - operation: sts:AssumeRole
    when: { RoleArn: "arn:aws:iam::ACCOUNT:role/reads" }
    answer:
      Credentials:
        AccessKeyId: ASIAREADS00000000000
        SecretAccessKey: planted-session-key
        SessionToken: planted-session-token
        Expiration: "2999-01-01T00:00:00Z"
      AssumedRoleUser: { Arn: "arn:aws:sts::ACCOUNT:assumed-role/reads/run" }
  - { operation: lambda:ListFunctions, answer: { Functions: "${resources.functions}" } }
  - { operation: lambda:UpdateFunctionConfiguration, answer: "${resources.functions.shop}" }
  - { operation: lambda:GetFunctionConfiguration, answer: "${resources.functions.shop}" }
  - operation: ecs:DescribeTaskDefinition
    answer:
      taskDefinition:
        family: visible-family
        containerDefinitions: [{ environment: [{ name: KEY, value: planted-container-variable }] }]
  - operation: ec2:DescribeVpnConnections
    answer:
      VpnConnections:
        - VpnConnectionId: visible-tunnel
          CustomerGatewayConfiguration: <pre_shared_key>planted-gateway</pre_shared_key>
          Options: { TunnelOptions: [{ PreSharedKey: planted-shared-key }] }
  # AWS quotes the signed headers when a signature is wrong.
  - operation: eks:ListClusters
    error: InvalidSignatureException
    status: 403
    message: "The Canonical String should have been 'GET\n/clusters\nx-amz-security-token:planted-session-token\n'"
  - { operation: secretsmanager:GetSecretValue, answer: { SecretString: planted-password } }
  - operation: rds:ModifyDBInstance
    times: 1
    error: InvalidParameterValue
    message: The value planted-password is not valid.
  - { operation: rds:ModifyDBInstance, answer: { DBInstance: "${resources.databases.orders}" } }
  - { operation: rds:DescribeDBInstances, account: "ACCOUNT", answer: { DBInstances: "${resources.databases}" } }
