texts: ja
title: 証明書の更新がまだ必要
parameters.certificate: NAMESPACE/NAME または Node/NAME
due.message: ${params.certificate} はその間に更新されました。
