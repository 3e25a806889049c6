texts: ja
title: CoreDNS が正常とは確認できていない
fails.message: CoreDNS は正常に戻りました。
