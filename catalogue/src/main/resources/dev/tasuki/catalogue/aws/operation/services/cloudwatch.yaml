DescribeAlarms:
  takes:
    alarmNames: { texts: Only these., example: "[ db-connections ]", optional: true }
    alarmNamePrefix: { text: Only those whose names begin so., example: db-, optional: true }
    stateValue: { text: Only in this state., example: ALARM, one-of: [OK, ALARM, INSUFFICIENT_DATA], optional: true }
  answers:
    metricAlarms: { records: The alarms. }
    metricAlarms.alarmName: { text: Its name., example: db-connections }
    metricAlarms.stateValue: { text: "OK, ALARM or INSUFFICIENT_DATA.", example: OK }
    metricAlarms.stateReason: { text: Why., example: Threshold Crossed }
    metricAlarms.stateUpdatedTimestamp: { moment: Since when. }
GetMetricStatistics:
  takes:
    namespace: { text: The namespace., example: AWS/RDS }
    metricName: { text: The metric., example: DatabaseConnections }
    dimensions: { records: Its dimensions., optional: true }
    dimensions.name: { text: Name., example: DBInstanceIdentifier }
    dimensions.value: { text: Value., example: shop-1 }
    startTime: { text: "From then on, as a timestamp.", example: "2026-11-22T07:00:00Z" }
    endTime: { text: "Until then, as a timestamp.", example: "2026-11-22T08:00:00Z" }
    period: { int: "Length of a point, in seconds.", example: 60, min: 1, max: 86400 }
    statistics: { texts: "Average, Maximum, Minimum, Sum or SampleCount.", example: "[ Maximum ]", min: 1, max: 5 }
  answers:
    datapoints: { records: "The points, oldest first." }
    datapoints.timestamp: { moment: When it began. }
    datapoints.average: { real: "0 if it was not asked for.", example: "0.9" }
    datapoints.maximum: { real: "0 if it was not asked for.", example: "0.9" }
    datapoints.minimum: { real: "0 if it was not asked for.", example: "0.9" }
    datapoints.sum: { real: "0 if it was not asked for.", example: "0.9" }
    datapoints.sampleCount: { real: "0 if it was not asked for.", example: 1 }
