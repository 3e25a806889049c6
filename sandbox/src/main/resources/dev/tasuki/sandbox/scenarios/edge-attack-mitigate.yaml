runbook: edge-attack-mitigate
story:
  en: One address floods the login page of a shop.
  ja: 1 つの IP アドレスがショップのログインページに大量のリクエストを送っています。
aws:                                      # no request passes moto's web ACLs
  resources:
    sets:
      block: { Addresses: [192.0.2.1/32], Token: first, Blocked: false }
  answers:
    - operation: wafv2:ListWebACLs
      answer: { WebACLs: [{ Name: shop, Id: w1, ARN: "arn:aws:wafv2:ap-northeast-1:123456789012:regional/webacl/shop/w1" }] }
    - operation: wafv2:GetWebACL
      answer:
        WebACL:
          VisibilityConfig: { MetricName: shop }
          Rules:
            - Action: { Block: {} }
              Statement: { IPSetReferenceStatement: { ARN: "arn:aws:wafv2:ap-northeast-1:123456789012:regional/ipset/tasuki-block/s1" } }
    - operation: wafv2:GetSampledRequests
      resource: sets/block
      while: { Addresses: [192.0.2.1/32, 198.51.100.7/32] }
      answer: { SampledRequests: [{ Action: ALLOW, Weight: 1, Request: { ClientIP: 203.0.113.5, URI: / } }] }
    - operation: wafv2:GetSampledRequests
      answer:
        SampledRequests:
          - { Action: ALLOW, Weight: 900, Request: { ClientIP: 198.51.100.7, URI: /login } }
          - { Action: ALLOW, Weight: 1, Request: { ClientIP: 203.0.113.5, URI: / } }
    - operation: wafv2:GetIPSet
      resource: sets/block
      answer: { IPSet: { Addresses: "${resource.Addresses}" }, LockToken: "${resource.Token}" }
    - operation: wafv2:UpdateIPSet
      when: { Addresses: [198.51.100.7/32] }
      resource: sets/block
      while: { Token: "${request.LockToken}" }
      set: { Addresses: "${request.Addresses}", Token: "${uuid}", Blocked: true }
      answer: { NextLockToken: "${resource.Token}" }
    - operation: wafv2:UpdateIPSet
      resource: sets/block
      while: { Token: "${request.LockToken}" }
      set: { Addresses: "${request.Addresses}", Token: "${uuid}" }
      answer: { NextLockToken: "${resource.Token}" }
    - { operation: "wafv2:UpdateIPSet", error: WAFOptimisticLockException }
    - { operation: "cloudwatch:DescribeAlarms", when: { AlarmNames: [flood-$ROUND] }, answer: {} }
watch:
  set: { resource: sets/block }
alert:
  source: cloudwatch
  name: flood-$ROUND
  account: "123456789012"
  labels: { namespace: AWS/WAFV2, metric: AllowedRequests, WebACL: shop, Region: ap-northeast-1 }
finding: [198.51.100.7, /login]
params: { keepFor: 5s }
kill-at: wafv2:UpdateIPSet
recovered: ['vars.set.Blocked && vars.set.Addresses == ["192.0.2.1/32"]']
undo:
  at: wafv2:UpdateIPSet
  restores: [vars.set.Addresses]
