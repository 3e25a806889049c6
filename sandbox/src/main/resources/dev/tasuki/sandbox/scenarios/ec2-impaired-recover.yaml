runbook: ec2-impaired-recover
story:
  en: The host under a batch server fails, and EC2 does not recover the instance.
  ja: バッチサーバーのホストに障害が発生しましたが、EC2 は自動復旧しません。
aws:                                      # no status check fails in moto
  resources:
    instances:
      batch: { State: running, Host: impaired }
  answers:
    - operation: ec2:DescribeInstanceStatus
      resource: instances/batch
      answer:
        InstanceStatuses:
          - { InstanceState: { Name: "${resource.State}" }, SystemStatus: { Status: "${resource.Host}" }, InstanceStatus: { Status: ok } }
    - operation: ec2:DescribeInstances
      resource: instances/batch
      answer:
        Reservations:
          - Instances: [{ InstanceType: m5.large, ImageId: ami-12c6146b, RootDeviceType: ebs, State: { Name: "${resource.State}" } }]
    - { operation: "ec2:DescribeInstanceTypes", answer: { InstanceTypes: [{ Hypervisor: nitro }] } }
    - { operation: "ec2:GetConsoleOutput", answer: { Output: bG9naW46 } }
    - { operation: "ec2:CreateSnapshots", answer: {} }
    - { operation: "ec2:StopInstances", resource: instances/batch, set: { State: stopped }, answer: {} }
    - { operation: "ec2:StartInstances", resource: instances/batch, set: { State: running, Host: ok }, answer: {} }
watch:
  batch: { resource: instances/batch }
alert:
  source: cloudwatch
  name: batch-$ROUND-status
  account: "123456789012"
  labels: { namespace: AWS/EC2, metric: StatusCheckFailed_System, InstanceId: i-0123456789abcdef0 }
finding: [no kernel panic, stop and start]
params: { steady: 5s }
kill-at: ec2:StopInstances
repeats: ["ec2:StopInstances"]
recovered: ['vars.batch.State == "running" && vars.batch.Host == "ok"']
undo:
  at: ec2:StopInstances
  restores: [vars.batch.State]
