# Two weighted records, and an alarm that does not fire. A batch deletes both and creates both, and
# fails if they are not as it says. moto compares no weights, and refuses one that a record once had.
resources:
  zones:
    Z0123456789:
      blue: { Name: api.shop.example., Type: A, SetIdentifier: blue, Weight: 100, TTL: 30, ResourceRecords: [{ Value: 192.0.2.1 }] }
      green: { Name: api.shop.example., Type: A, SetIdentifier: green, Weight: 0, TTL: 30, ResourceRecords: [{ Value: 192.0.2.2 }] }
answers:
  - operation: route53:ListResourceRecordSets
    resource: zones/${request.HostedZoneId}
    answer: { ResourceRecordSets: ["${resource.blue}", "${resource.green}"] }
  - operation: route53:ChangeResourceRecordSets
    resource: zones/${request.HostedZoneId}
    while:
      blue: ${request.ChangeBatch.Changes.0.ResourceRecordSet}
      green: ${request.ChangeBatch.Changes.1.ResourceRecordSet}
    set:
      blue: ${request.ChangeBatch.Changes.2.ResourceRecordSet}
      green: ${request.ChangeBatch.Changes.3.ResourceRecordSet}
      Status: PENDING
    then:
      - { after-reads: 1, set: { Status: INSYNC } }
    answer: { ChangeInfo: { Id: "/change/${id}", Status: PENDING } }
  - { operation: route53:ChangeResourceRecordSets, error: InvalidChangeBatch, message: the values provided do not match the current values }
  - { operation: route53:GetChange, resource: zones/Z0123456789, answer: { ChangeInfo: { Status: "${resource.Status}" } } }
  - { operation: cloudwatch:DescribeAlarms, answer: { MetricAlarms: [{ AlarmName: api-5xx, StateValue: OK }] } }
