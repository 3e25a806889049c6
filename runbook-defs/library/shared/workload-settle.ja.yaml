texts: ja
title: ロールアウトの完了確認
summary: StatefulSet は、テンプレートを直しても Ready でない Pod を入れ替えません。該当する Pod は別の承認を経て削除し、正常になるまで待ちます。
parameters.namespace: Namespace
parameters.workload: ワークロードの種類と名前
parameters.steady: 正常な状態を保つべき時間
seen.title: Kubernetes が変更を認識したことを確認
seen.status: ${params.workload} のコントローラーはまだ変更を認識していません
unblock.gate: ${params.workload} は旧テンプレートの異常な Pod を待っています。削除しますか？ 稼働中の Pod は含まれず、PVC は残ります。
delete.undo: StatefulSet が Pod を作り直します。
unblock.title: ロールアウトを止めている Pod を削除
delete.title: ${pod.name} を削除
