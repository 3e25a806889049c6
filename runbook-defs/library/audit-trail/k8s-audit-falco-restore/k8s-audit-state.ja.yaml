texts: ja
title: EKS のログ設定と Falco の稼働状況の確認
parameters.logs: 有効であるべきログ
parameters.namespace: Falco の Namespace
parameters.falco: その DaemonSet
