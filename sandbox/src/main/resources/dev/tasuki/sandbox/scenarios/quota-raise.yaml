runbook: quota-raise
story:
  en: The account uses 62 of its 64 vCPUs, so no further node can start.
  ja: vCPU のクォータ 64 のうち 62 を使っており、ノードを追加できません。
aws:                                      # moto takes no requests
  resources:
    quotas:
      vcpus:
        QuotaCode: L-1216C47A
        QuotaName: Running On-Demand Standard instances
        Value: 64
        Adjustable: true
        UsageMetric: { MetricNamespace: AWS/Usage, MetricName: ResourceCount, MetricDimensions: { Resource: vCPU, Class: Standard/OnDemand } }
        Requests: []
  answers:
    - { operation: "service-quotas:ListServiceQuotas", resource: quotas/vcpus, answer: { Quotas: ["${resource}"] } }
    - { operation: "service-quotas:GetServiceQuota", resource: quotas/vcpus, answer: { Quota: "${resource}" } }
    - operation: service-quotas:ListRequestedServiceQuotaChangeHistoryByQuota
      resource: quotas/vcpus
      answer: { RequestedQuotas: "${resource.Requests}" }
    - operation: service-quotas:RequestServiceQuotaIncrease
      resource: quotas/vcpus
      set:
        Value: ${request.DesiredValue}
        Requests: [{ Id: first, Status: APPROVED, Created: "${now}", DesiredValue: "${request.DesiredValue}" }]
      answer: { RequestedQuota: { Id: first } }
    - { operation: "service-quotas:GetRequestedServiceQuotaChange", when: { RequestId: first }, answer: { RequestedQuota: { Status: APPROVED } } }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { Namespace: AWS/Usage } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [62] }] }
    - { operation: "cloudwatch:DescribeAlarms", when: { AlarmNames: [vcpus-$ROUND] }, answer: {} }
watch:
  quota: { resource: quotas/vcpus }
alert:
  source: cloudwatch
  name: vcpus-$ROUND
  account: "123456789012"
  labels: { namespace: AWS/Usage, metric: ResourceCount, Service: EC2, Resource: vCPU, Class: Standard/OnDemand }
finding: ["62", ask for 96]
kill-at: service-quotas:RequestServiceQuotaIncrease
recovered: [vars.quota.Value == 96]
