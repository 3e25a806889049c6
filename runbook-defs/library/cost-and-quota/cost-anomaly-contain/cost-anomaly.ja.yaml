texts: ja
title: 想定内と評価されていないコスト異常を参照
summary: Cost Explorer はリクエストごとに課金され、データは最大 1 日遅れます。
parameters.anomaly: 異常の ID。空なら直近 2 週間で最大のもの
parameters.payer: コストモニターのあるアカウント
