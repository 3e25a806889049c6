texts: ja
title: コントロールプレーンがまだ 1 つ新しいバージョン
parameters.version: 戻す先のバージョン
ahead.message: ${target.name} のコントロールプレーンはすでに 1.${steps.present.minor} です。
