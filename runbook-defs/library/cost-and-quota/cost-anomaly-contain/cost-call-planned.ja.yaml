texts: ja
title: 承認後にコスト異常を計画済みとして登録して終了
parameters.anomaly: 異常の ID
parameters.payer: コストモニターがあるアカウント
parameters.dollars: 想定を超えた金額
parameters.day: 異常の開始日
finding.message: ${params.day} 以降、想定を ${params.dollars} USD 超過しています。実行すると計画済みとして登録します。予算内かどうか確認してください。
feedback.title: 異常を計画済みとして登録
feedback.gate: ${params.day} 以降の超過 ${params.dollars} USD を計画済みとして登録しますか？以後、Tasuki はこの異常では何も停止しません。
feedback.undo: 評価は消去できません。Cost Explorer で別の評価に変更してください。
marked.message: 異常を計画済みとして登録しました。このコストが続く場合は予算を見直してください。
