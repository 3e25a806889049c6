texts: ja
title: ロググループに同じ名前のストリームがない
parameters.group: ロググループ
parameters.stream: ストリームの名前
unused.message: ${params.group} にはストリーム ${params.stream} がすでにあります。新しい名前を指定してください。
