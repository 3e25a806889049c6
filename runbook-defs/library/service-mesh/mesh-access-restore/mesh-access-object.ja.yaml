texts: ja
title: Istio の AuthorizationPolicy または Gateway の確認
parameters.namespace: Namespace
parameters.object: 種類と名前
