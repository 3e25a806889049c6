texts: ja
title: コスト増の原因となったインスタンスを特定
parameters.usage: '使用タイプ（例: APN1-BoxUsage:p3.8xlarge）'
parameters.since: この時刻より後に起動したものに限定
parameters.region: リージョン。空なら対象のリージョン
started.evidence: コストが増えたタイプの稼働中インスタンス
