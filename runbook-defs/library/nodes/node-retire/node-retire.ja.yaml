texts: ja
title: まだ動いているノードの撤去
summary: 状態が不安定なノード、ディスクが埋まったノード、AWS によるリタイアやスポットの中断が予定されたノードが対象です。承認が得られたらドレインし、インスタンスを終了します。セルフマネージドのグループに空きがあれば、先に新しいノードを起動します。logBucket を指定すると、承認を求める前にノードのログを保存します。
symptoms.1: ノードの状態が不安定
symptoms.2: kubelet が遅い
symptoms.3: ノードのディスクが満杯
symptoms.4: インスタンスのリタイアが予定されている
symptoms.5: スポットインスタンスの中断
parameters.node: ノードの名前、インスタンス ID、または IP アドレス
parameters.surge: 可能なら、ドレインの前に新しいノードを起動する
parameters.logBucket: EKS ノードモニタリングエージェントがログを保存するバケット。空なら保存しない
parameters.steady: 新しいノードが Ready を保つべき時間
found.title: ${params.node} を検索
stranger.message: ${params.node} は ${target.name} のノードではありません。
survey.title: ノードを調査
group.title: Auto Scaling グループにもう 1 台の空きがあるか確認
finding.fix: ノード ${vars.node} を退役
finding.message: >-
  ${vars.node}（${steps.survey.kindInWords.ja}）の状態: ${steps.survey.conditionsInWords.ja}。
  実行すると、${size(vars.roomy) > 0 ? "先に新しいノードを起動し、" : ""}${steps.survey.pods} 個の Pod を退避してノードを撤去します。
  ドレインを妨げるかデータを失う可能性のある Pod: ${steps.survey.obstaclesInWords.ja}。ノードのイベントを確認してください。
events.title: ノードのイベントを保全
events.evidence: ノードのイベント
logs.title: ノードのログを保存
saved.message: '一部のログを保存できませんでした: ${steps.logs.message.orValue("")}。再試行するか、logBucket なしで開始し直してください。'
retire.title: Auto Scaling グループのノードを撤去
retire.gate: ${vars.node}（Pod ${steps.survey.pods} 個）をドレインし、インスタンスを終了しますか？
ahead.title: 先に新しいノードを起動
grow.title: グループのインスタンスを 1 台追加
grow.undo: 追加したノードは残します。台数を減らすと、いずれかのノードがドレインなしで終了されるためです。
joined.title: 新しいノードが Ready になるまで確認
drain.title: Pod を退避
terminate.title: インスタンスを終了
terminate.undo: インスタンスは戻せません。
settled.title: 新しいノードが Ready を保つことを確認
other.title: Karpenter、Auto Mode、Fargate、ハイブリッドのノードを撤去
joined.status: '${result.there ? "同じグループの新しいノードが Ready です" : "同じグループに Ready な新しいノードがありません"}'
settled.status: '${result.there ? "同じグループの新しいノードが Ready です" : "同じグループに Ready な新しいノードがありません"}'
