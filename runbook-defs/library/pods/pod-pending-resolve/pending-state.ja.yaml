texts: ja
title: Namespace 内で待機している Pod とその理由
parameters.namespace: 調べる Namespace
