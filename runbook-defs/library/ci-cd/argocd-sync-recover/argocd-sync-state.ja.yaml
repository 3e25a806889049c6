texts: ja
title: Application と Git の差分とその理由の確認
parameters.namespace: Application の Namespace
parameters.application: Application 名
