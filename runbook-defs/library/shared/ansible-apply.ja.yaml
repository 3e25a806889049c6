texts: ja
check.title: プレイブックをチェックモードで実行
play.title: プレイブックを実行
play.gate: このプレイブックを実行しますか？
play.undo: 実行したプレイブックは取り消せません。ファイルを元に戻して、もう一度実行してください。
unfinished.message: >-
  ホスト ${vars.recap.hosts} 台：失敗 ${vars.recap.failed} 台、接続不可 ${vars.recap.unreachable} 台、未実行 ${vars.recap.notRun} 台、完了 ${vars.recap.done} 台（うち変更あり ${vars.recap.changed} 台）。未完了：${listed(vars.recap.unfinished, "")}
finished.message: ホスト ${vars.recap.hosts} 台：完了 ${vars.recap.done} 台（うち変更あり ${vars.recap.changed} 台）。
