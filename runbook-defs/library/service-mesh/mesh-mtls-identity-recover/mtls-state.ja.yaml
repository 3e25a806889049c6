texts: ja
title: Namespace で Istio が求める mTLS モードと、矛盾するルールの確認
parameters.namespace: サーバー側の Namespace
parameters.root: Istio のルート Namespace
