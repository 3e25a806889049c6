texts: ja
title: コントロールプレーンかノードがまだ目標のバージョンではありません
parameters.version: 目標の Kubernetes バージョン
assert-1.message: ${target.name} と全ノードはすでに ${params.version} です。
