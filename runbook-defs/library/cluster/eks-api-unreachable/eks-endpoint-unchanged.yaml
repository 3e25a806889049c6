guard: eks-endpoint-unchanged
title: Nobody else has changed which networks can reach the API
parameters:
  admitted: { type: list, of: string, max: 200, description: The public networks that the run found }
  added: { type: list, of: string, description: The networks that the run adds }
  private: { type: bool, description: Whether the private endpoint was on }
steps:
  - id: endpoint
    action: aws.call
    with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
    keep:
      private: result.cluster.resourcesVpcConfig.endpointPrivateAccess
      admitted: >-
        result.cluster.resourcesVpcConfig.publicAccessCidrs.filter(c, result.cluster.resourcesVpcConfig.endpointPublicAccess)
  - assert: >-
      steps.endpoint.private == params.private
      && sort(steps.endpoint.admitted) in [sort(params.admitted), sort(distinct(params.admitted + params.added))]
    message: >-
      Someone has changed the endpoint: it admits ${listed(steps.endpoint.admitted, "no public network")}, and private access is
      ${steps.endpoint.private ? "on" : "off"}. This run would overwrite that. Start a new run, or change the networks manually.
