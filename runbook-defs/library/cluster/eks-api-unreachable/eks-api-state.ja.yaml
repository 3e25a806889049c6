texts: ja
title: EKS の API に接続できない原因を確認
parameters.networks: パブリックエンドポイントに到達すべきネットワーク
