texts: ja
title: SQS キューの確認
parameters.name: キューの名前
