texts: ja
title: API への接続許可は他の誰にも変更されていません
parameters.admitted: この実行が確認したパブリックネットワーク
parameters.added: この実行が追加するネットワーク
parameters.private: プライベートエンドポイントが有効だったかどうか
assert-1.message: >-
  エンドポイントの設定が変更されています（許可: ${listed(steps.endpoint.admitted, "なし")}、プライベートアクセス: ${steps.endpoint.private ? "有効" : "無効"}）。
  続行するとその変更を上書きします。
  新しく実行し直すか、ネットワークを手動で変更してください。
