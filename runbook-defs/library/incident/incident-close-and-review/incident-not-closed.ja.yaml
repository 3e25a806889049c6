texts: ja
title: 実行が属するインシデントがまだクローズされていない
open.message: ${run.incident} はクローズ済みです。
incident.title: インシデントの確認
