texts: ja
title: クラスターのネットワークが隔離を適用するかの確認
summary: >-
  Kubernetes は、適用する仕組みがなくても NetworkPolicy を受け付けます。EKS の VPC CNI は enableNetworkPolicy
  が有効な場合にだけ適用し、AWS がサポートするのはオーナーのある Pod だけです。Pod はラベルを外すとオーナーを失います。
agents.title: ポリシーを適用するプラグインを確認
vpcCni.title: VPC CNI のポリシー設定を確認
words:
  NetworkPolicies are not known to be enforced in this cluster: このクラスターで NetworkPolicy が適用されることを確認できません
  the VPC CNI enforces no NetworkPolicy, since enableNetworkPolicy is off:
    enableNetworkPolicy が無効のため VPC CNI は NetworkPolicy を適用しません
  the policy is not known to be enforced, since the VPC CNI may ignore pods that lose their owner:
    VPC CNI はオーナーを失った Pod にポリシーを適用しないことがあります
