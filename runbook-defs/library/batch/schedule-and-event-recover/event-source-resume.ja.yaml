texts: ja
title: スケジュールやルールの有効化、パイプの開始、または実行の redrive
parameters.name: 名前または ARN
parameters.kind: 対象の種類
parameters.bus: ルールのイベントバス、またはスケジュールのグループ
parameters.region: リージョン。空なら対象のリージョン
enable.title: ルールを有効化
start.title: パイプを開始
stop.title: パイプを再び停止
redrive.title: 実行を redrive
redrive.undo: 実行済みのステップは取り消せません。
ended.title: 実行の終了を確認
assert-1.message: 実行は再び ${steps.ended.status} になりました（${steps.ended.error}）。先に原因を解消してください。
enabled.status: 'ルールの状態: ${result.status}'
started.status: 'パイプの状態: ${result.status}'
ended.status: '${result.fresh ? "実行の状態: " + result.status : "再実行はまだ始まっていません"}'
enableSchedule.title: スケジュールを有効化
scheduled.status: 'スケジュールの状態: ${result.status}'
