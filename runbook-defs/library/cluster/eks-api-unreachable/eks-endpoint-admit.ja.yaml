texts: ja
title: 承認後にクラスターのパブリックエンドポイントへネットワークを追加
summary: 切り戻すと元のネットワークだけを許可します。その間に他の人が設定を変更していた場合は上書きしません。
parameters.added: 追加するネットワーク
parameters.admitted: この実行が確認したパブリックネットワーク
parameters.public: パブリックエンドポイントが有効だったかどうか
parameters.private: プライベートエンドポイントが有効だったかどうか
admit.title: 既存の許可にネットワークを追加
admit.gate: ${target.name} のパブリックエンドポイントを ${params.added.join(", ")} に開放しますか？設定は実行後も残ります。
untouched.message: エンドポイントがこの実行の設定と異なります。${params.added.join(", ")} が許可されていれば手動で削除してください。
close.title: 許可するネットワークを元に戻す
