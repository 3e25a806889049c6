block: eks-endpoint-admit
title: Ask, and admit more networks to the public endpoint of the cluster
summary: An undo admits only those from before, unless somebody else has changed the endpoint meanwhile.
parameters:
  added: { type: list, of: string, description: The networks to admit }
  admitted: { type: list, of: string, max: 200, description: The public networks that the run found }
  public: { type: bool, description: Whether the public endpoint was on }
  private: { type: bool, description: Whether the private endpoint was on }
steps:
  - id: admit
    title: Admit the networks beside those that are admitted
    gate: Open the public endpoint of ${target.name} to ${params.added.join(", ")}? It stays so.
    guards:                           # EKS replaces the whole list
      - eks-endpoint-unchanged: { admitted: "${params.admitted}", added: "${params.added}",
                                  private: "${params.private}" }
    action: aws.call
    with:
      service: eks
      operation: UpdateClusterConfig
      params:
        name: ${target.eks}
        resourcesVpcConfig:
          endpointPublicAccess: true
          endpointPrivateAccess: ${params.private}
          publicAccessCidrs: ${params.admitted + params.added}
    undo:
      - id: present                   # an undo reads no guards
        action: aws.call
        with: { service: eks, operation: DescribeCluster, params: { name: "${target.eks}" } }
        keep: { vpc: result.cluster.resourcesVpcConfig }
      - id: untouched
        assert: >-
          steps.present.vpc.endpointPublicAccess
          && steps.present.vpc.endpointPrivateAccess == params.private
          && sort(steps.present.vpc.publicAccessCidrs) == sort(distinct(params.admitted + params.added))
        message: The endpoint is not as this run set it. Remove ${params.added.join(", ")} by hand if admitted.
      - id: close
        title: Admit only the networks from before
        action: aws.call
        with:
          service: eks
          operation: UpdateClusterConfig
          params:
            name: ${target.eks}
            resourcesVpcConfig:
              endpointPublicAccess: ${params.public}
              endpointPrivateAccess: ${params.private}
              publicAccessCidrs: ${optional.ofNonZeroValue(params.admitted)}
  - { id: admitted, run: eks-update, with: { update: "${steps.admit.update.id}" } }
