texts: ja
title: ネットワークのスタックを適用
