texts: ja
title: EKS の更新が終わるまで待機
summary: aws.call で開始した更新に使います。aws.eks.update-* は自身で待機します。
parameters.update: EKS が返した更新 ID
parameters.nodegroup: ノードグループの更新ならその名前
parameters.addon: アドオンの更新ならその名前
parameters.within: 待機する時間
update.give-up: >-
  更新は ${result.update.status} になりました。
  ${result.update.errors.map(e, e.errorMessage).join(" ")}
update.status: '更新の状態: ${result.update.status}'
