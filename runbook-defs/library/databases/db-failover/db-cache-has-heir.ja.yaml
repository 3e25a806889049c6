texts: ja
title: キャッシュのプライマリは同じで、レプリカは最新です
parameters.group: レプリケーショングループの ID
parameters.primary: プライマリのままであるべきノード
parameters.failoverTarget: 昇格するノード
parameters.maxLagMillis: 許容する遅延（ミリ秒）
parameters.lagMayBeUnknown: 遅延が不明でも許容する
parameters.region: リージョン。空なら対象のリージョン
same.message: ${params.group} はすでにフェイルオーバーしたか、${params.failoverTarget} を失っています。この実行を中止してください。
close.message: ${params.failoverTarget} の遅延は ${steps.latest.lagMillis} ms です（許容値 ${params.maxLagMillis}）。
known.message: ${params.failoverTarget} の遅延が不明です。許容する場合は中止し、despite に unknown-lag を指定して再実行してください。
