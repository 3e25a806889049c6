texts: ja
title: 権限がまだ残っています
parameters.user: kubernetes-access-state と同じ
parameters.binding: kubernetes-access-state と同じ
some.message: 権限はすでに取り消されています。
