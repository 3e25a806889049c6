texts: ja
title: CloudWatch アラームが OK に戻るまで待機
parameters.alarm: アラーム名。空なら待機しない
parameters.region: リージョン。空なら対象のリージョン
ok.title: アラーム ${params.alarm} が OK に戻るまで確認
