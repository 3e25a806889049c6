texts: ja
title: 承認後に PVC を同じファイルシステムの別のフォルダーへ切り替え
summary: その間、PVC を使うすべての Pod を停止します。切り戻すと古いボリュームに再びバインドします。
parameters.namespace: その Namespace
parameters.claim: その名前
parameters.handle: フォルダーのボリュームハンドル
parameters.paused: ワークロードの GitOps ツールやオペレーターを一時停止済み
stoppable.message: Tasuki が停止できるのは Deployment と StatefulSet だけです。${(steps.users.others + steps.users.workloads).join(", ")} のうちそれ以外を手動で停止し、再試行してください。
apps.title: 各ワークロードを取得
unmanaged.message: コントローラーが ${workload} の Pod を起動するか、空の PVC を作成してしまいます。一時停止してから、paused と folder を指定して開始し直してください。
keepsClaims.message: ${workload} を縮小するとすべての PVC が削除されます。whenScaled を Retain にして再試行してください。
move.title: PVC を切り替え
move.gate: '${params.claim} を ${string(vars.spec.csi.volumeHandle)} から ${params.handle} に切り替えますか？ その間停止するワークロード: ${listed(steps.users.workloads, "なし")}。バックアップ以降の書き込みは古いフォルダーにだけ残ります。'
fresh.title: フォルダーの PersistentVolume を作成
fresh.undo: フォルダーを指すだけのものです。
stop.title: ワークロードを停止
start.title: ワークロードを起動
mounted.title: Pod がフォルダーをマウントしたことを確認
