# What runbooks read, and moto lacks.
answers:
  - { operation: "health:DescribeEvents" }
  - { operation: "cloudtrail:LookupEvents" }
  - { operation: "eks:ListPodIdentityAssociations", answer: { associations: [] } }
