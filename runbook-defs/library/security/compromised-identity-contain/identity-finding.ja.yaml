texts: ja
title: ID の操作履歴と封じ込めの内容を報告して終了
parameters.arn: ユーザーまたはロールの ARN
parameters.key: 漏えいしたアクセスキーの ID。空でも可
parameters.denyAll: 全操作を拒否する
parameters.addresses: 使用元のアドレス
parameters.changes: 実行された変更。キーの指定がないロールでは、ロールに対する操作
parameters.unread: 履歴を読み切れなかったリージョン
wholeRole.fix: 'ロールの${params.denyAll ? "全操作を拒否" : "全セッションを取り消し"}'
wholeRole.cause: このロールは第三者に使われている可能性があります。
wholeRole.evidence.0: '過去 7 日間に ${params.arn} を引き受け・参照・変更したアドレス: ${listed(params.addresses, "記録なし")}。ロールに対する操作: ${listed(params.changes, "記録なし")}。セッションが行った操作は不明です。証跡のログで確認してください。'
wholeRole.advice: '実行するとロールの${params.denyAll ? "全操作を拒否します" : "全セッションを取り消します"}。${params.denyAll ? "担当者が解除するまで" : "認証情報を再取得するまで"}失敗するため、このロールを使う Pod とインスタンスを確認してください。${params.unread == "" ? "" : "リージョン " + params.unread + " の履歴は読み切れませんでした。"}'
everything.fix: この ID の全操作を拒否
everything.cause: この ID は第三者に使われている可能性があります。
everything.evidence.0: '過去 7 日間の ${(params.arn + " " + params.key).trim()} の使用元: ${listed(params.addresses, "記録なし")}。'
everything.evidence.1: '実行された変更: ${listed(params.changes, "記録なし")}。'
everything.advice: '他の認証情報も使われている可能性があるため、実行すると長期キーの指定があれば無効化し、全操作を拒否します。自組織のシステムも止まるため、どのアドレスが自組織のものか確認してください。${params.unread == "" ? "" : "リージョン " + params.unread + " の履歴は読み切れませんでした。"}'
sessions.fix: ロールの全セッションを取り消し
sessions.cause: このロールのセッションは第三者に使われている可能性があります。
sessions.evidence.0: '過去 7 日間の ${(params.arn + " " + params.key).trim()} の使用元: ${listed(params.addresses, "記録なし")}。'
sessions.evidence.1: '実行された変更: ${listed(params.changes, "記録なし")}。'
sessions.advice: '実行するとロールの全セッションを取り消します。認証情報を再取得するまで失敗するため、このロールを使う Pod とインスタンスを確認してください。${params.unread == "" ? "" : "リージョン " + params.unread + " の履歴は読み切れませんでした。"}'
keyOnly.fix: キー ${params.key} を無効化
keyOnly.cause: アクセスキー ${params.key} は漏えいしている可能性があります。
keyOnly.evidence.0: '過去 7 日間の ${params.arn} のキー ${params.key} の使用元: ${listed(params.addresses, "記録なし")}。'
keyOnly.evidence.1: '実行された変更: ${listed(params.changes, "記録なし")}。'
keyOnly.advice: 実行するとこのキーだけを無効化します。自組織のシステムも止まるため、どのアドレスが自組織のものか確認してください。
