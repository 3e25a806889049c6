texts: ja
title: Namespace がまだ mTLS を要求し、矛盾するルールがあるか緩和が必要
parameters.namespace: サーバー側の Namespace
parameters.root: Istio のルート Namespace
parameters.relax: 緩和する
strict.message: その間に ${params.namespace} のポリシーかルールが変更されました。
