texts: ja
title: サブネットの空きアドレスと VPC CNI が残したインターフェイスの確認
