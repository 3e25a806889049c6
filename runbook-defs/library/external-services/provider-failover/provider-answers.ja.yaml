texts: ja
title: 切り替え先のプロバイダーが応答している
parameters.url: ヘルスチェック URL
up.message: 切り替え先のプロバイダーが応答しなくなりました。
