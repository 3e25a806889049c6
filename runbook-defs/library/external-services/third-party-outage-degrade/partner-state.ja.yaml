texts: ja
title: デッドレターと連携先の状態の確認
parameters.deadLetters: デッドレターキューの名前
parameters.url: 連携先のヘルスチェック URL。空ならキューのタグ tasuki:partner-url
named.message: >-
  ${params.deadLetters} に ${steps.dead.messages} 件ありますが、連携先が不明です。partnerUrl
  を指定するか、キューにタグ tasuki:partner-url を付けてください。
