runbook: eks-api-unreachable
story:
  en: The office has a new address, which the cluster's public endpoint does not admit.
  ja: オフィスのアドレスが変わり、クラスターのパブリックエンドポイントに接続できません。
configuration: { clusters: { prod-a: { eks-name: shop } } }
aws:
  resources:
    endpoints:
      shop-$ROUND: { endpointPublicAccess: true, endpointPrivateAccess: true, publicAccessCidrs: [192.0.2.0/24] }
  answers:
    - { operation: "eks:DescribeCluster", resource: endpoints/shop-$ROUND, answer: { cluster: { status: ACTIVE, resourcesVpcConfig: "${resource}" } } }
    - operation: eks:UpdateClusterConfig
      resource: endpoints/shop-$ROUND
      set:
        endpointPublicAccess: ${request.resourcesVpcConfig.endpointPublicAccess}
        endpointPrivateAccess: ${request.resourcesVpcConfig.endpointPrivateAccess}
        publicAccessCidrs: ${request.resourcesVpcConfig.publicAccessCidrs}
      answer: { update: { id: "${uuid}", status: InProgress } }
    - { operation: "eks:DescribeUpdate", answer: { update: { status: Successful } } }
watch:
  endpoint: { resource: endpoints/shop-$ROUND }
params: { networks: [198.51.100.0/24], steady: 5s }
finding: [add the networks 198.51.100.0/24]
kill-at: eks:UpdateClusterConfig
recovered: ['vars.endpoint.publicAccessCidrs == ["192.0.2.0/24", "198.51.100.0/24"]']
undo:
  at: eks:UpdateClusterConfig
  restores: [vars.endpoint]
