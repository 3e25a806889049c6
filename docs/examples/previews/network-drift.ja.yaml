texts: ja
title: ネットワークのスタックのドリフトを確認
