texts: ja
title: 承認後にネットワーク ACL のエントリを復元または削除
parameters.acl: ネットワーク ACL の ID
parameters.rule: aws.ec2.rule-drift が出力した行。現存する行なら削除
parameters.present: 現在のエントリの行
parameters.change: 直近の変更。承認者に表示
parameters.region: リージョン。空なら対象のリージョン
create.title: エントリ ${params.rule} を追加
create.gate: '${params.acl} の全サブネットに「${params.rule}」を追加しますか？直近の変更: ${params.change}。'
replace.title: エントリを ${params.rule} に変更
replace.gate: '${params.acl} の「${steps.fix.replaces}」を「${params.rule}」に置き換えますか？直近の変更: ${params.change}。'
remove.title: エントリ ${params.rule} を削除
remove.gate: '${params.acl} から「${params.rule}」を削除しますか？攻撃を遮断するためのエントリかもしれません。直近の変更: ${params.change}。'
takeOut.title: 復元したエントリを削除
setBack.title: エントリを実行前の内容に戻す
putBack.title: 削除した拒否エントリを戻す
