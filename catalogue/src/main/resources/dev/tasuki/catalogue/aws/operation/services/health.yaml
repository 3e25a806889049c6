DescribeEvents:
  takes:
    filter: { record: Which events; all if left out., optional: true }
    filter.services: { texts: Only of these services., example: "[ EKS ]", optional: true }
    filter.regions: { texts: Only of these regions., example: "[ eu-west-1 ]", optional: true }
    filter.eventStatusCodes: { texts: Only in these states., example: "[ open ]", optional: true }
  answers:
    events: { records: "Events of AWS Health, newest first." }
    events.arn: { text: Its ARN., example: "arn:aws:health:eu-west-1::event/EKS/X/Y" }
    events.service: { text: The service., example: EKS }
    events.eventTypeCode: { text: What happened., example: AWS_EKS_OPERATIONAL_ISSUE }
    events.eventTypeCategory: { text: "issue, accountNotification, scheduledChange or investigation.", example: issue }
    events.region: { text: The region., example: eu-west-1 }
    events.statusCode: { text: "open, closed or upcoming.", example: open }
    events.startTime: { moment: When it began. }
