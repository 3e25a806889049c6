texts: ja
title: アプリケーションがデータを使って動作するまで待機
summary: 復元したデータを読むページの URL を指定します。ホストは tasuki.yml の probes で許可されている必要があります。
parameters.url: アプリケーションのページまたはヘルスチェック
page.title: アプリケーションの応答を確認
page.status: '${result.ok ? "アプリケーションは応答しています" : "アプリケーションはエラーです: " + listed(result.error, string(result.status))}'
