texts: ja
plan.title: スタックの plan を作成
apply.title: plan を適用
apply.gate: この plan を適用しますか？
apply.undo: 適用した plan は取り消せません。ファイルを元に戻して、もう一度適用してください。
