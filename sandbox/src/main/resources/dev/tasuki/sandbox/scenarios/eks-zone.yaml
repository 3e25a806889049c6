runbook: eks-api-unreachable
story:
  en: One availability zone of the cluster is impaired.
  ja: クラスターの AZ の 1 つで障害が起きています。
configuration: { clusters: { prod-a: { eks-name: shop } } }
aws:
  resources:
    zones:
      shop-$ROUND: { shifts: [] }
  answers:
    - operation: eks:DescribeCluster
      answer: { cluster: { status: ACTIVE, arn: "arn:aws:eks:ap-northeast-1:123456789012:cluster/shop" } }
    - { operation: "arc-zonal-shift:GetManagedResource", resource: zones/shop-$ROUND, answer: { zonalShifts: "${resource.shifts}" } }
    - { operation: "arc-zonal-shift:ListZonalShifts", resource: zones/shop-$ROUND, answer: { items: "${resource.shifts}" } }
    - operation: arc-zonal-shift:StartZonalShift
      resource: zones/shop-$ROUND
      set:
        shifts: [{ zonalShiftId: "${uuid}", awayFrom: "${request.awayFrom}", comment: "${request.comment}", startTime: "${now}", appliedStatus: APPLIED }]
      answer: { zonalShiftId: "${uuid}" }
    - { operation: "arc-zonal-shift:CancelZonalShift", resource: zones/shop-$ROUND, set: { shifts: [] }, answer: {} }
watch:
  zones: { resource: zones/shop-$ROUND }
params: { awayFrom: apne1-az1, steady: 5s }
finding: [out of apne1-az1 for 2 hours]
kill-at: arc-zonal-shift:StartZonalShift
recovered: ['vars.zones.shifts.exists_one(s, s.awayFrom == "apne1-az1")']
undo:
  at: arc-zonal-shift:StartZonalShift
  restores: [vars.zones.shifts]
