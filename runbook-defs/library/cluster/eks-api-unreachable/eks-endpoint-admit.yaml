block: eks-endpoint-admit
title: Allow more networks on the cluster's public endpoint after approval
summary: An undo restores the previous list, unless someone else has changed the endpoint since.
parameters:
  added: { type: list, of: string, description: The networks to admit }
  admitted: { type: list, of: string, max: 200, description: The public networks that the run found }
  public: { type: bool, description: Whether the public endpoint was on }
  private: { type: bool, description: Whether the private endpoint was on }
steps:
  - id: admit
    title: Add the networks to the allowed list
    gate: Open the public endpoint of ${target.name} to ${params.added.join(", ")}? It stays open.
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
        message: The endpoint is not as this run set it. Remove ${params.added.join(", ")} manually if admitted.
      - id: close
        title: Restore the previous list of networks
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
