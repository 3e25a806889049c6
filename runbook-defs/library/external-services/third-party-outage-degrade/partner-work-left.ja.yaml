texts: ja
title: 連携先が停止中か、デッドレターが残っています
parameters.deadLetters: デッドレターキューの名前
parameters.url: 連携先のヘルスチェック URL。空ならキューのタグ tasuki:partner-url
left.message: 連携先は復旧しており、${params.deadLetters} は空です。
