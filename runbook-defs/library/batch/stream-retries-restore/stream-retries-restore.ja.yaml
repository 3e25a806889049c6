texts: ja
title: レコードをスキップしているストリームの再試行を元に戻す
summary: >-
  関数が 24 時間、呼び出されていてエラーがなければ、stream-skip-track が開始します。
  承認後、イベントソースマッピングを lambda-failure-recover が変更する前の設定に戻します。
  その後に誰かがこの設定を変更した場合や、関数が再び失敗している場合は何も変更しません。スキップ済みのレコードは再読み込みされません。
symptoms.1: ストリームがレコードをスキップする設定のままになっている
parameters.name: 関数名（ストリームが呼ぶエイリアスを含む）
parameters.mapping: イベントソースマッピングの UUID
parameters.bisected: 以前から失敗したバッチを分割していたか
parameters.region: リージョン。空なら対象のリージョン
before.title: イベントソースマッピングを確認
before.evidence: 再試行を戻す前のイベントソース
over.message: マッピング ${params.mapping} の再試行回数が変わったか、マッピングがなくなりました。
finding.message: ${params.name} は ${steps.before.streams[0]} のレコードをスキップしています。24 時間、呼び出されていてエラーがなければ、実行時に無期限の再試行へ戻します。
restore.title: 失敗したバッチを再び無期限に再試行
restore.gate: >-
  ${params.name} は 24 時間エラーがありません。${steps.before.streams[0]} の失敗したバッチを再び無期限に再試行しますか？
  常に失敗するレコードがあると、以前と同じくシャードの処理が止まります。
skip.title: 再び再試行 3 回で打ち切る
applied.title: マッピングが元の設定に戻ったことを確認
applied.status: Lambda がまだ設定を反映していません
restored.message: ${params.name} はレコードをスキップしなくなりました。スキップ済みのレコードは再読み込みされません。
request.title: 承認を依頼（最長 6 日間）
update.title: 失敗したバッチを再び無期限に再試行
