texts: ja
title: ログがまだ無効か、Falco の Pod がまだ異常
parameters.logs: 有効であるべきログ
parameters.namespace: Falco の Namespace
parameters.falco: その DaemonSet
broken.message: ログは有効に戻り、Falco も稼働しています。
