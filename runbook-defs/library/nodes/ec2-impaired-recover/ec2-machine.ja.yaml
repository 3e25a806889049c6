texts: ja
title: 停止で失われるものとコンソール出力の確認
parameters.instance: インスタンス ID
parameters.region: リージョン。空なら対象のリージョン
described.evidence: 再起動前のインスタンス
console.evidence: コンソール出力（停止すると消去されます）
