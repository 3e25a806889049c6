texts: ja
title: クラスターのネットワークが隔離を適用するかの確認
summary: >-
  Kubernetes は、適用する仕組みがなくても NetworkPolicy を受け付けます。EKS の VPC CNI は enableNetworkPolicy
  が有効な場合にだけ適用し、AWS がサポートするのはオーナーのある Pod だけです。Pod はラベルを外すとオーナーを失います。
