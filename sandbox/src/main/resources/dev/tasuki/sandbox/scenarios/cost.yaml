runbook: cost-anomaly-contain
story:
  en: A GPU instance was forgotten after an experiment. Another one of its type serves production.
  ja: 実験用の GPU インスタンスが止め忘れられています。同じタイプのもう 1 台は本番用です。
aws:
  setup:
    - operation: ec2:RunInstances
      with: { ImageId: ami-12c6146b, InstanceType: p3.8xlarge, MinCount: 1, MaxCount: 1,
              TagSpecifications: [{ ResourceType: instance, Tags: [{ Key: Name, Value: experiment-$ROUND }] }] }
    - operation: ec2:RunInstances
      with: { ImageId: ami-12c6146b, InstanceType: p3.8xlarge, MinCount: 1, MaxCount: 1,
              TagSpecifications: [{ ResourceType: instance, Tags: [{ Key: Environment, Value: production }] }] }
  answers:
    - operation: ce:GetAnomalies
      answer:
        Anomalies:
          - AnomalyId: gpu-$ROUND
            AnomalyStartDate: ${now}
            AnomalyEndDate: ${now}
            Impact: { MaxImpact: 402.5, TotalImpact: 402.5 }
            RootCauses: [{ Service: Amazon EC2, Region: ap-northeast-1, UsageType: "APN1-BoxUsage:p3.8xlarge" }]
    - { operation: "guardduty:ListDetectors", answer: { DetectorIds: [main] } }
    - { operation: "guardduty:ListFindings", answer: { FindingIds: [] } }
watch:
  forgotten: { operation: "ec2:DescribeInstances", with: { Filters: [{ Name: "tag:Name", Values: [experiment-$ROUND] }] } }
  serving: { operation: "ec2:DescribeInstances", with: { Filters: [{ Name: "tag:Environment", Values: [production] }] } }
alert:
  source: eventbridge
  name: Anomaly Detected
  account: "123456789012"
  region: us-east-1
  labels: { source: aws.ce }
  detail: { anomalyId: gpu-$ROUND }
finding: [402 USD, experiment-$ROUND]
params: { recheck: 5s }
kill-at: ec2:StopInstances
repeats: ["ec2:StopInstances"]
recovered:
  - vars.forgotten.Reservations[0].Instances[0].State.Name == "stopped"
  - vars.serving.Reservations.all(r, r.Instances[0].State.Name == "running")
undo:
  at: ec2:StopInstances
  restores:
    - vars.forgotten.Reservations[0].Instances[0].State.Name
    - vars.forgotten.Reservations[0].Instances[0].Tags
