texts: ja
title: 承認後にルートを復元
parameters.table: ルートテーブルの ID
parameters.rule: aws.ec2.rule-drift が出力した行
parameters.present: 現在のルートの行
parameters.change: 直近の変更。承認者に表示
parameters.region: リージョン。空なら対象のリージョン
create.title: ルート ${params.rule} を追加
create.gate: '${params.table} の全サブネットに「${params.rule}」を追加しますか？直近の変更: ${params.change}。'
replace.title: ルートを ${params.rule} に変更
replace.gate: '${params.table} の「${steps.fix.replaces}」を「${params.rule}」に置き換えますか？直近の変更: ${params.change}。'
takeOut.title: 復元したルートを削除
setBack.title: ルートを実行前の内容に戻す
associate.title: ${vars.endpoint} をルートテーブルに関連付け
associate.gate: '${params.table} の全サブネットに「${params.rule}」を追加しますか？そのサービスへの既存の接続は切れます。直近の変更: ${params.change}。'
dissociate.title: エンドポイントからルートテーブルを外す
