texts: ja
title: 一時措置の担当者にリマインドする
summary: 対象の担当者に、最初の 1 週間は毎日、その後 12 週間は毎週リマインドします。呼び出しは行わず、Slack が失敗しても続行します。措置の終了を待つステップと並行して実行してください。execute 以外の実行はここで終了します。
parameters.text: 一時措置の内容と終わらせ方
parameters.ja: 同じ内容の日本語
idle.message: 実行すると、措置の終了を待ち、担当者にリマインドします。何も変更しません。
reminders.title: 担当者にリマインド
pause.title: ${day} 日目のリマインドまで待つ
remind.title: ${day} 日目のリマインド
words:
  "Temporary on {0} since {1}. If it is meant to stay: tasuki abort {2} --leave --reason TEXT": "{0} で {1} から続いている一時措置です。このまま残す場合: tasuki abort {2} --leave --reason TEXT"
