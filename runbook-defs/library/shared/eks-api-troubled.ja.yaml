texts: ja
title: API に接続できない原因が残っています
parameters.networks: パブリックエンドポイントに到達すべきネットワーク
parameters.accessLost: 認証できないと申告されている
assert-1.message: ${target.name} の API は復旧しました。
