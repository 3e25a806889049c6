schemaVersion: '0.3'
description: Changes the type of an instance. It is stopped for that.
assumeRole: '{{ AutomationAssumeRole }}'
parameters:
  AutomationAssumeRole: { type: String, default: '' }
  InstanceId: { type: 'AWS::EC2::Instance::Id', description: The instance }
  InstanceType: { type: String, allowedValues: [m7i.large, m7i.xlarge], default: m7i.large }
mainSteps:
  - name: Describe
    action: aws:executeAwsApi
    inputs: { Service: ec2, Api: DescribeInstances, InstanceIds: ['{{ InstanceId }}'] }
    outputs:
      - { Name: State, Selector: '$.Reservations[0].Instances[0].State.Name', Type: String }
  - name: IsRunning
    action: aws:branch
    inputs:
      Choices:
        - { NextStep: Stop, Variable: '{{ Describe.State }}', StringEquals: running }
      Default: Name
  - name: Stop
    action: aws:changeInstanceState
    inputs: { InstanceIds: ['{{ InstanceId }}'], DesiredState: stopped }
  - name: Name
    action: aws:executeScript
    inputs: { Runtime: python3.11, Handler: handler, InputPayload: { type: '{{ InstanceType }}' }, Script: "def handler(e, c):\n  return {'Tag': e['type']}" }
    outputs: [{ Name: Tag, Selector: $.Payload.Tag, Type: String }]
  - name: Resize
    action: aws:executeAwsApi
    onFailure: step:Tell
    inputs:
      Service: ec2
      Api: ModifyInstanceAttribute
      InstanceId: '{{ InstanceId }}'
      InstanceType: { Value: '{{ InstanceType }}' }
  - name: Tag
    action: aws:createTags
    inputs: { ResourceIds: ['{{ InstanceId }}'], Tags: [{ Key: resized, Value: '{{ Name.Tag }}' }] }
  - name: Changed
    action: aws:waitForAwsResourceProperty
    timeoutSeconds: 120
    isEnd: true
    inputs:
      Service: ec2
      Api: DescribeInstances
      InstanceIds: ['{{ InstanceId }}']
      PropertySelector: $.Reservations[0].Instances[0].InstanceType
      DesiredValues: ['{{ InstanceType }}']
  - name: Tell
    action: aws:executeAwsApi
    inputs: { Service: sns, Api: Publish, Message: failed }
