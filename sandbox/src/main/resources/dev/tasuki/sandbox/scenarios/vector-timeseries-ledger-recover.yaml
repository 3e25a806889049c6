runbook: vector-timeseries-ledger-recover
story:
  en: The disks of an OpenSearch domain with vectors are nearly full.
  ja: ベクトルを格納する OpenSearch ドメインのディスクがほぼ満杯です。
aws:
  resources:
    domains:
      vectors: { Size: 100 }
  answers:
    - { operation: "opensearch:DescribeDomain", resource: domains/vectors, answer: { DomainStatus: { EBSOptions: { VolumeSize: "${resource.Size}" } } } }
    - { operation: "opensearch:DescribeDomainHealth", answer: { ClusterHealth: Yellow, TotalUnAssignedShards: "3" } }
    - { operation: "opensearch:UpdateDomainConfig", resource: domains/vectors, set: { Size: "${request.EBSOptions.VolumeSize}" }, answer: {} }
    - operation: cloudwatch:GetMetricData
      when: { MetricDataQueries: [{ MetricStat: { Metric: { Namespace: AWS/ES } } }] }
      answer: { MetricDataResults: [{ StatusCode: Complete, Timestamps: ["${now}"], Values: [4096] }] }
    - operation: cloudwatch:DescribeAlarms
      when: { AlarmNames: [vectors-$ROUND-full] }
      resource: domains/vectors
      while: { Size: 150 }
      answer: { MetricAlarms: [{ StateValue: OK }] }
    - { operation: "cloudwatch:DescribeAlarms", when: { AlarmNames: [vectors-$ROUND-full] }, answer: { MetricAlarms: [{ StateValue: ALARM }] } }
watch:
  domain: { resource: domains/vectors }
alert:
  source: cloudwatch
  name: vectors-$ROUND-full
  account: "123456789012"
  labels: { namespace: AWS/ES, metric: FreeStorageSpace, DomainName: vectors-$ROUND }
finding: [4 of 100 GiB]
kill-at: opensearch:UpdateDomainConfig
recovered: [vars.domain.Size == 150]
