# For each service of the AWS CLI: the calls that make what a line finds, and those that read it.
autoscaling:
  make:
    - autoscaling:CreateLaunchConfiguration: { LaunchConfigurationName: web, ImageId: ami-12c6146b, InstanceType: m5.large }
    - autoscaling:CreateAutoScalingGroup:
        { AutoScalingGroupName: web, LaunchConfigurationName: web, MinSize: 1, DesiredCapacity: 2, MaxSize: 6, AvailabilityZones: [eu-west-1a] }
  read:
    - autoscaling:DescribeAutoScalingGroups: {}
ec2:
  make:
    - ec2:RunInstances: { ImageId: ami-12c6146b, MinCount: 1, MaxCount: 1 }
    - ec2:CreateSecurityGroup: { GroupName: ssh, Description: ssh }
    - ec2:AuthorizeSecurityGroupIngress:
        { GroupName: ssh, IpPermissions: [{ IpProtocol: tcp, FromPort: 22, ToPort: 22, IpRanges: [{ CidrIp: 0.0.0.0/0 }] }] }
  read:
    - ec2:DescribeInstances: {}
    - ec2:DescribeSecurityGroups: { GroupNames: [ssh] }
ecs:
  make:
    - ecs:CreateCluster: { clusterName: main }
    - ecs:RegisterTaskDefinition: { family: api, containerDefinitions: [{ name: api, image: "shop/api:1.4.2", memory: 512 }] }
    - ecs:CreateService: { cluster: main, serviceName: api, taskDefinition: api, desiredCount: 2 }
  read:
    - ecs:DescribeServices: { cluster: main, services: [api] }
lambda:
  make:
    - iam:CreateRole: { RoleName: checkout, AssumeRolePolicyDocument: "{}" }
    - lambda:CreateFunction:
        { FunctionName: checkout, Role: "arn:aws:iam::123456789012:role/checkout", Runtime: python3.13, Handler: a.b, Code: { ZipFile: UEsFBgAAAAAAAAAAAAAAAAAAAAAAAA== } }
  read:
    - lambda:GetFunction: { FunctionName: checkout }
rds:
  make:
    - rds:CreateDBInstance: { DBInstanceIdentifier: orders, Engine: postgres, DBInstanceClass: db.r6g.large, AllocatedStorage: 20 }
  read:
    - rds:DescribeDBInstances: {}
dynamodb:
  make:
    - dynamodb:CreateTable:
        TableName: carts
        BillingMode: PAY_PER_REQUEST
        AttributeDefinitions: [{ AttributeName: id, AttributeType: S }]
        KeySchema: [{ AttributeName: id, KeyType: HASH }]
  read:
    - dynamodb:DescribeTable: { TableName: carts }
sqs:
  make:
    - sqs:CreateQueue: { QueueName: jobs }
    - sqs:SendMessage: { QueueUrl: "https://sqs.eu-west-1.amazonaws.com/123456789012/jobs", MessageBody: one }
  read:
    - sqs:GetQueueAttributes: { QueueUrl: "https://sqs.eu-west-1.amazonaws.com/123456789012/jobs", AttributeNames: [All] }
ssm:
  make:
    - ssm:PutParameter: { Name: /shop/mode, Value: normal, Type: String }
  read:
    - ssm:GetParameterHistory: { Name: /shop/mode }
s3api:
  make:
    - s3:CreateBucket: { Bucket: shop-assets, CreateBucketConfiguration: { LocationConstraint: eu-west-1 } }
    - s3:PutPublicAccessBlock: { Bucket: shop-assets, PublicAccessBlockConfiguration: { BlockPublicAcls: false } }
  read:
    - s3:GetPublicAccessBlock: { Bucket: shop-assets }
iam:
  make:
    - iam:CreateUser: { UserName: deploy }
    - iam:CreateAccessKey: { UserName: deploy }
  read:
    - iam:ListAccessKeys: { UserName: deploy }
cloudwatch:
  make:
    - cloudwatch:PutMetricAlarm:
        { AlarmName: api-5xx, ActionsEnabled: true, Namespace: shop, MetricName: errors, Statistic: Sum, Period: 60, EvaluationPeriods: 1, Threshold: 5, ComparisonOperator: GreaterThanThreshold }
  read:
    - cloudwatch:DescribeAlarms: {}
events:
  make:
    - events:PutRule: { Name: nightly, ScheduleExpression: rate(1 day) }
  read:
    - events:ListRules: {}
