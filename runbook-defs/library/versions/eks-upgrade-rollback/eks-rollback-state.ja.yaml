texts: ja
title: アップグレードの時刻と、EKS のロールバック判定の確認
parameters.from: 現在のバージョン
