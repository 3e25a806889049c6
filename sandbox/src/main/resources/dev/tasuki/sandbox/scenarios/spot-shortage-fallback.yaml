runbook: spot-shortage-fallback
story:
  en: AWS has taken the Spot instances of a group back, and has no others.
  ja: グループのスポットインスタンスが回収され、代わりを確保できません。
aws:                                      # Spot is never short in moto
  resources:
    groups:
      workers: { OnDemand: 20, Instance: Pending }
  answers:
    - operation: autoscaling:DescribeAutoScalingGroups
      resource: groups/workers
      answer:
        AutoScalingGroups:
          - DesiredCapacity: 1
            MaxSize: 4
            Instances: [{ LifecycleState: "${resource.Instance}" }]
            MixedInstancesPolicy:
              InstancesDistribution: { SpotAllocationStrategy: lowest-price, OnDemandPercentageAboveBaseCapacity: "${resource.OnDemand}" }
    - operation: autoscaling:DescribeScalingActivities
      answer: { Activities: [{ Description: Launching a new EC2 instance, StatusCode: Failed, StatusMessage: Could not launch Spot Instances. }] }
    - operation: autoscaling:UpdateAutoScalingGroup
      resource: groups/workers
      set: { OnDemand: "${request.MixedInstancesPolicy.InstancesDistribution.OnDemandPercentageAboveBaseCapacity}", Instance: InService }
watch:
  group: { resource: groups/workers }
alert:
  source: eventbridge
  name: EC2 Instance Launch Unsuccessful
  account: "123456789012"
  labels: { source: aws.autoscaling }
  detail: { AutoScalingGroupName: workers-$ROUND, StatusMessage: Could not launch Spot Instances. }
finding: [lacks 1 of 1, instead of 20 %]
params: { keepFor: 5s }
kill-at: autoscaling:UpdateAutoScalingGroup
repeats: ["autoscaling:UpdateAutoScalingGroup"]
recovered: ['vars.group.Instance == "InService" && vars.group.OnDemand == 20']
undo:
  at: autoscaling:UpdateAutoScalingGroup
  restores: [vars.group.OnDemand]
