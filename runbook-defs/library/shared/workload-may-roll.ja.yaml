texts: ja
title: 他のデプロイはなく、ロールアウト中も Pod は足ります
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.revision: この実行が診断したリビジョン
parameters.downtime: ロールアウト中の Pod 不足を許容する
same.message: その後リビジョン ${steps.current.release.revision} がデプロイされました。診断し直してください。
rolls.message: ${params.workload} は一時停止中か更新戦略が OnDelete のため、変更しても Pod が入れ替わりません。
enough.message: >-
  ロールアウト中に利用可能な Pod は ${steps.current.kept} 個ですが、${steps.current.needed}
  個必要です。スケールアウトして再試行するか、指定できるランブックでは downtime=true
  で開始し直してください。
