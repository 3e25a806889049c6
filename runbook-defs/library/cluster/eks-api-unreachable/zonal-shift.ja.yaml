texts: ja
title: 承認後に AZ からトラフィックを数時間退避
summary: ゾーンシフトが有効な EKS クラスターやロードバランサーが対象です。EKS はその AZ のノードを cordon し、Pod を Service から外します。Pod の退避とコントロールプレーンの移動は行いません。シフトは期限か切り戻しで終了します。
parameters.resource: 対象の ARN
parameters.zone: AZ の ID（apne1-az1 など）
parameters.hours: 自動で終了するまでの時間数
enabled.message: ${params.resource} でゾーンシフトが有効になっていないか、Tasuki に参照権限がありません。
alone.message: すでに ${steps.managed.left.orValue([]).join("、")} から退避中です。同時に退避できる AZ は 1 つだけです。
finding.fix: ${params.zone} からトラフィックを退避
finding.message: >-
  有効なゾーンシフトはありません。実行すると ${params.resource} のトラフィックを ${params.zone} から ${params.hours} 時間退避します。
  残りの AZ で全量を処理できるか、その AZ だけで動くものがないかを確認してください。
shift.title: ${params.zone} からトラフィックを退避
shift.gate: >-
  ${params.resource} のトラフィックを ${params.zone} から ${params.hours} 時間退避しますか？
  残りの AZ で全量を処理する必要があり、その AZ だけで動くものには到達できなくなります。Tasuki はどちらも確認していません。
cancel.title: AZ にトラフィックを戻す
applied.title: シフトの適用を確認
applied.status: 'シフトの状態: ${listed(result.zonalShifts.filter(s, s.zonalShiftId == steps.shift.zonalShiftId).map(s, s.appliedStatus), "まだ表示されていません")}'
