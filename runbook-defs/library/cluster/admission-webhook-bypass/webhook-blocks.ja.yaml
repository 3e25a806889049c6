texts: ja
title: Webhook がまだリクエストを拒否している
parameters.webhook: Webhook 名（空でも可）
blocks.message: Webhook はもうリクエストを妨げていません。
