texts: ja
title: セッションがまだデータベースを塞いでいる
parameters.database: tasuki.yml での名前
latest.title: セッションを取得
still.message: ${steps.latest.summary.ja}
