texts: ja
title: AWS Batch のジョブがまだ再投入されていない
parameters.job: ジョブ ID
parameters.region: 空ならターゲットのリージョン
first.message: すでに rerun-${params.job} として再投入されています。
