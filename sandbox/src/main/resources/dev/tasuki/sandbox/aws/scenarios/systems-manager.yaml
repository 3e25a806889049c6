# Commands and automations that take a while. One instance is online and one is not.
resources:
  commands: {}
answers:
  - operation: ssm:DescribeInstanceInformation
    answer:
      InstanceInformationList:
        - { InstanceId: i-0123456789abcdef0, PingStatus: Online }
        - { InstanceId: i-0fedcba9876543210, PingStatus: ConnectionLost }
  - operation: ssm:SendCommand
    create: commands/${uuid}
    set: { CommandId: "${uuid}", Comment: "${request.Comment}", InstanceId: "${request.InstanceIds.0}", Status: InProgress }
    then:
      - { after-reads: 2, set: { Status: Success, CommandPlugins: [{ ResponseCode: 0, Output: Deleted 14 images }] } }
    answer: { Command: "${resource}" }
  - { operation: ssm:ListCommands, resource: "commands/${request.CommandId}", answer: { Commands: ["${resource}"] } }
  - { operation: ssm:ListCommands, answer: { Commands: "${resources.commands}" } }
  - operation: ssm:ListCommandInvocations
    resource: commands/${request.CommandId}
    answer: { CommandInvocations: ["${resource}"] }
  - { operation: ssm:CancelCommand, resource: "commands/${request.CommandId}", set: { Status: Cancelled } }
  - { operation: ssm:DescribeDocument, answer: { Document: { Name: "${request.Name}", DefaultVersion: "7" } } }
  - operation: ssm:StartAutomationExecution
    create: automations/${uuid}
    set: { AutomationExecutionId: "${uuid}", DocumentName: "${request.DocumentName}", AutomationExecutionStatus: InProgress }
    then:
      - { after-reads: 2, set: { AutomationExecutionStatus: Success, Outputs: { upload.Url: ["s3://logs/node.tar.gz"] } } }
    answer: { AutomationExecutionId: "${uuid}" }
  - operation: ssm:GetAutomationExecution
    resource: automations/${request.AutomationExecutionId}
    missing: AutomationExecutionNotFoundException
    answer: { AutomationExecution: "${resource}" }
  - operation: ssm:StopAutomationExecution
    resource: automations/${request.AutomationExecutionId}
    set: { AutomationExecutionStatus: Cancelled }
