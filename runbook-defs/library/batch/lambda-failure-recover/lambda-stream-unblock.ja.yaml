texts: ja
title: 承認後に、必ず失敗するレコードを読み飛ばせるようにして終了
summary: >-
  Lambda は失敗したバッチをレコードの失効まで繰り返し、その間シャードは止まります。バッチを分割し、3 回の再試行で諦めるようにします。
  読み飛ばしたレコードの通知先として、失敗時の送信先が必要です。取り消しても、読み飛ばしたレコードは戻りません。
parameters.name: 関数名
parameters.alias: ストリームが呼び出すエイリアス。なければ空
parameters.region: リージョン。空なら対象のリージョン
mappings.evidence: 変更前のイベントソース
one.message: ${params.name} には、バッチを無制限に再試行するストリームが ${size(steps.mappings.endless)} 個あります。1 個の場合だけ使えます。
noted.message: 読み飛ばしたレコードが記録されません。先にマッピング ${vars.mapping.uuid} に失敗時の送信先を設定してください。
finding.fix: ${params.name} で失敗し続けるレコードを読み飛ばす
finding.cause: '${params.name} は ${vars.stream} の処理が遅れています（${steps.behind.found ? string(int(steps.behind.millis) / 1000) + " 秒" : "遅延時間は不明"}）。'
finding.advice: 実行すると、4 回失敗したレコードを読み飛ばし、${vars.destination} に通知します。ログを確認してください。全レコードが失敗している場合は、すべて読み飛ばされます。
skip.title: 失敗したバッチを分割し、再試行を 3 回に制限
skip.gate: >-
  ${params.name} で、4 回失敗した ${vars.stream} のレコードを読み飛ばしますか？通知先は ${vars.destination} です。
  失敗が一部のレコードだけでなければ却下してください。全レコードが失敗していると、すべて読み飛ばされます。
repeat.title: 再試行を無制限に戻す
catchesUp.title: ストリームの遅れが縮まるまで確認
moving.message: >-
  ${params.name} の遅れは縮まっています。失敗するレコードの読み飛ばしは続きます。
  ${vars.destination} に通知されたレコードを、ストリームから失効する前に処理してください。その後、再試行の設定を戻すか、コードに反映してください。
catchesUp.status: '${result.points.exists(p, p.at > vars.changed) ? "遅延 " + string(int(result.value) / 1000) + " 秒" : "変更後のデータは CloudWatch にまだありません"}'
