texts: ja
title: ストリームがまだレコードをスキップしており、関数は失敗しなくなった
parameters.name: 関数名（ストリームが呼ぶエイリアスを含む）
parameters.mapping: イベントソースマッピングの UUID
parameters.region: リージョン。空なら対象のリージョン
unchanged.message: マッピング ${params.mapping} は誰かが変更または削除しました。
calm.message: 直近 24 時間に ${params.name} が失敗したか、呼び出されていません。
