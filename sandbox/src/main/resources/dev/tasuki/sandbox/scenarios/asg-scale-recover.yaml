runbook: asg-scale-recover
story:
  en: Version 7 of a launch template names an image that was deleted, so its group launches nothing.
  ja: 起動テンプレートのバージョン 7 が削除済みのイメージを指しており、グループがインスタンスを起動できません。
aws:                                      # no launch fails in moto
  resources:
    templates:
      web: { Default: "7", Instance: Pending }
  answers:
    - operation: autoscaling:DescribeAutoScalingGroups
      resource: templates/web
      answer:
        AutoScalingGroups:
          - { DesiredCapacity: 1, MaxSize: 4, LaunchTemplate: { LaunchTemplateId: lt-0123456789abcdef0, Version: $Default },
              Instances: [{ LifecycleState: "${resource.Instance}" }] }
    - operation: autoscaling:DescribeScalingActivities
      answer:
        Activities:
          - { Description: Launching a new EC2 instance, StatusCode: Failed, StatusMessage: "The image id '[ami-0dead]' does not exist" }
    - { operation: "ec2:DescribeLaunchTemplates", answer: { LaunchTemplates: [{ DefaultVersionNumber: 7 }] } }
    - operation: ec2:ModifyLaunchTemplate
      resource: templates/web
      set: { Default: "${request.DefaultVersion}", Instance: InService }
      answer: {}
watch:
  template: { resource: templates/web }
alert:
  source: eventbridge
  name: EC2 Instance Launch Unsuccessful
  account: "123456789012"
  labels: { source: aws.autoscaling }
  detail: { AutoScalingGroupName: web-$ROUND, StatusMessage: The image id does not exist }
finding: [ami-0dead, version 6]
kill-at: ec2:ModifyLaunchTemplate
recovered: ['vars.template.Default == "6"']
undo:
  at: ec2:ModifyLaunchTemplate
  restores: [vars.template.Default]
