texts: ja
title: 訓練用のログをロググループに仕込む
summary: >-
  訓練のイベント「logs」が開始するランブックです。承認されると CloudWatch Logs の新しいストリームに行を書き込み、待機します。
  訓練が終わると切り戻され、ストリームは削除されます。訓練以外では実行できません。
symptoms.1: 訓練用のログを仕込みたい
parameters.group: CloudWatch Logs のロググループ
parameters.stream: そこに作る新しいストリーム
parameters.lines: 仕込む行
practice.message: このランブックは訓練専用です。シナリオにイベント「logs」を書いてください。
logs.gate: ${params.group} の新しいストリーム ${params.stream} にログを仕込みますか？このロググループの転送先にも届きます。
stream.title: ストリームの作成
remove.title: ストリームの削除
plant.title: 行の書き込み
plant.undo: 行はストリームと一緒に削除されます。
planted.title: 書き込んだ行の確認
drill.title: 訓練の終了待ち
late.message: 訓練による終了がなかったため、ストリームを自動で削除します。
planted.status: '読み取れる行: ${result.count} 行'
