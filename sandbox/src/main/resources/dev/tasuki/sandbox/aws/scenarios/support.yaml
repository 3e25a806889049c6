# AWS Support with a Business plan, which has no severity "critical".
resources:
  cases: {}
answers:
  - operation: support:DescribeSeverityLevels
    answer: { severityLevels: [{ code: low }, { code: normal }, { code: high }, { code: urgent }] }
  - operation: support:DescribeServices
    answer: { services: [{ code: "${request.serviceCodeList.0}", categories: [{ code: apis }, { code: other }] }] }
  - operation: support:CreateCase
    create: cases/${id}
    set: { caseId: "case-${id}", subject: "${request.subject}", severityCode: "${request.severityCode}", status: opened }
    answer: { caseId: "case-${id}" }
  - { operation: support:DescribeCases, answer: { cases: "${resources.cases}" } }
