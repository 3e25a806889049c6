texts: ja
title: コスト異常は想定内と評価されていません
parameters.anomaly: 異常の ID。空ならいずれか
parameters.payer: コストモニターのあるアカウント
assert-1.message: この異常は Cost Explorer で想定内と評価されました。
