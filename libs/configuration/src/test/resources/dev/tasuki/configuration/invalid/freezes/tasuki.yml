freezes:
  year-end:
    from: 2026-12-20T00:00:00+09:00
    until: 2026-12-19T00:00:00+09:00
    targets: [prod-x]
  nights:
    days: [fri, caturday]
    from: 6pm
    until: "06:00"
    zone: Tokyo
    approvers: ["@nobody"]
  open:
    until: 2027-01-04
