texts: ja
title: 失敗している Admission Webhook とその提供元の特定
parameters.webhook: Webhook 名。空なら直近のイベントに出たもの
