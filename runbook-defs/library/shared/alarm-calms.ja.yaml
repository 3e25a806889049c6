texts: ja
title: CloudWatch アラームが OK に戻るまで待機
parameters.alarm: アラーム名。空なら待機しない
parameters.region: リージョン。空なら対象のリージョン
ok.title: アラーム ${params.alarm} が発報していないことを確認
ok.status: 'アラームの状態: ${listed(result.states, "このリージョンには見つかりません")}'
