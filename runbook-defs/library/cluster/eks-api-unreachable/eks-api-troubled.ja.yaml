texts: ja
title: API に接続できない原因が残っています
parameters.networks: パブリックエンドポイントに到達すべきネットワーク
parameters.accessLost: >-
  認証できない、または AZ に障害があると利用者から報告されている
assert-1.message: ${target.name} の API は復旧しました。
