texts: ja
title: 承認後に Velero でクラスター全体をバックアップし、完了を待機
summary: 保存先は Velero の既定の場所です。可能なボリュームはスナップショットも取得し、14 日後に失効します。
parameters.namespace: Velero の Namespace
take.title: バックアップを開始
take.gate: Velero で ${target.name} 全体を ${vars.name} としてバックアップしますか？Pod のバックアップフックが実行され、14 日間保持されます。
take.undo: バックアップは自動的に失効します。
taken.title: バックアップの完了を確認
taken.give-up: バックアップは ${result.phase} です。「velero backup logs ${vars.name}」で原因を確認して解消し、velero でそのバックアップを削除してから再試行してください。
taken.status: 'バックアップの状態: ${listed(result.phase, "Velero はまだ開始していません")}'
