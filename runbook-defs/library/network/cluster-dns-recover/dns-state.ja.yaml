texts: ja
title: CoreDNS の Pod と応答状況の確認
