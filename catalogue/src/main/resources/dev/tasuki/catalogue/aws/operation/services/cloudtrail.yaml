LookupEvents:
  takes:
    lookupAttributes: { records: What to look for; AWS takes one., min: 0, max: 1, optional: true }
    lookupAttributes.attributeKey: { text: Which attribute., example: Username, one-of: [EventId, EventName, ReadOnly, Username, ResourceType, ResourceName, EventSource, AccessKeyId] }
    lookupAttributes.attributeValue: { text: Its value., example: deploy }
    startTime: { text: "Only since then, as a timestamp.", example: "2026-11-22T06:00:00Z", optional: true }
    endTime: { text: "Only until then, as a timestamp.", example: "2026-11-22T08:00:00Z", optional: true }
  answers:
    events: { records: "What was done, newest first; the first 100." }
    events.eventId: { text: Its id., example: "2f0b7a4e-6a0e-4f0e-9c0e-2f4f6d1f1c11" }
    events.eventName: { text: The operation., example: CreateUser }
    events.eventSource: { text: The service., example: iam.amazonaws.com }
    events.username: { text: Who did it; empty if nobody is named., example: deploy }
    events.accessKeyId: { text: With which key; empty if with none., example: AKIAIOSFODNN7EXAMPLE }
    events.readOnly: { text: "true, false, or empty if it is not said.", example: false }
    events.eventTime: { moment: When. }
    events.cloudTrailEvent: { text: The whole record as JSON; that of a call that failed has an errorCode., example: "{}", max: 10000 }
    events.resources: { records: What it was about. }
    events.resources.resourceType: { text: Its type., example: "AWS::IAM::User" }
    events.resources.resourceName: { text: Its name., example: mallory }
