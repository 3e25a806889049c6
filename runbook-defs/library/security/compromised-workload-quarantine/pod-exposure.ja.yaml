texts: ja
title: Pod が侵害された場合の影響範囲
summary: ノードへのアクセス、Secret、ロール、隔離後も通信を許可するポリシーを確認します。
parameters.namespace: Namespace
parameters.pod: Pod の名前
parameters.account: Pod の ServiceAccount
parameters.escaped: >-
  ノードへの到達が検知されている
