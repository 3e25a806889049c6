texts: ja
title: 承認後にテーブルまたはインデックスのキャパシティを倍増
summary: 診断時と、増強しても効かない場合は実行を終了します。
parameters.table: テーブル名
parameters.index: グローバルセカンダリインデックス。空ならテーブル
parameters.maxUnits: 設定してよい上限
parameters.region: リージョン。空なら対象のリージョン
finish-1.message: >-
  ${vars.name} は直近 15 分にスロットリングされていません。
  インデックスがテーブルの書き込みを止めることがあるため、index を指定して試してください（${listed(steps.load.indexes, "なし")}）。
hot.message: >-
  ${vars.name} は直近 15 分に ${steps.load.count} 回スロットリングされました。
  特定のパーティションに集中しているため、増強しても効きません。Contributor Insights でキーを特定し、キャッシュするか分散してください。
onDemand.message: >-
  ${vars.name} は直近 15 分に ${steps.load.count} 回スロットリングされました。
  オンデマンドです。最大スループット、ウォームスループット、アカウントのクォータを確認してください。
finish-2.message: >-
  ${vars.name} は直近 15 分に ${steps.load.count} 回スロットリングされました。
  すでに maxUnits に達しています。maxUnits を上げるか、呼び出し元を抑えてください。
finding.message: >-
  ${vars.name} の${steps.load.side == "Read" ? "読み込み" : "書き込み"}が直近 15 分に ${steps.load.count} 回スロットリングされました。
  ホットキーが原因ではありません。
  実行すると ${vars.units} ユニットを ${vars.raised} に増やします。
  リクエストが増えた呼び出し元と、間隔を空けずに再試行していないかを確認してください。
raise.title: ${vars.name} を ${vars.raised} ユニットに増強
raise.gate: >-
  ${vars.name} の${steps.load.side == "Read" ? "読み込み" : "書き込み"}を ${vars.units} から ${vars.raised} ユニットにしますか？
  費用は比例して増え、引き下げは 1 日の回数に制限があります。
scaled.title: Auto Scaling の最小値を引き上げ
scaledBack.title: Auto Scaling の設定を元に戻す
ofTable.title: テーブルのユニットを設定
tableBack.title: テーブルのユニットを元に戻す
ofIndex.title: インデックスのユニットを設定
indexBack.title: インデックスのユニットを元に戻す
raisedUnits.title: キャパシティが反映されるまで確認
raisedUnits.status: '読み書き合計のユニット数: ${result.reads + result.writes}（目標 ${vars.reads + vars.writes}）'
finding.fix: '${vars.name} の${steps.load.side == "Read" ? "読み込み" : "書き込み"}キャパシティを ${vars.raised} に引き上げ'
finding.harm: '${vars.name} の${steps.load.side == "Read" ? "読み込み" : "書き込み"}が直近 15 分に ${steps.load.count} 回スロットリングされました。'
finding.cause: 'DynamoDB テーブル ${vars.name} への${steps.load.side == "Read" ? "読み込み" : "書き込み"}がキャパシティを超えています。'
finding.evidence.0: キャパシティは ${vars.units} ユニットです。特定のホットキーが原因ではありません。
finding.advice: リクエストが増えた呼び出し元と、間隔を空けずに再試行していないかを確認してください。
hot.harm: ${vars.name} が直近 15 分に ${steps.load.count} 回スロットリングされました。
hot.cause: DynamoDB テーブル ${vars.name} の 1 つのパーティションにリクエストが集中しています。
hot.advice: キャパシティを増やしても解消しません。Contributor Insights でキーを特定し、キャッシュするか分散してください。
