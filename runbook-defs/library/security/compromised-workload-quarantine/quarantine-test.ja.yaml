texts: ja
title: 隔離する Pod から接続をテスト
summary: connection-test と同様ですが、Pod とアドレスが事前に決まっているため、隔離の承認に含められます。
parameters.namespace: Pod の Namespace
parameters.pod: 接続元の Pod
parameters.addresses: それぞれ HOST:PORT。テストできない Pod では空
parameters.await: 数秒間待つ結果（open か closed）。空なら 1 回だけ試行
connect.title: ${params.pod} から接続
words:
  Pod/{0} connects to {1}.: Pod/{0} から {1} に接続できます。
  Pod/{0} cannot connect to {1}.: Pod/{0} から {1} に接続できません。
  No connection was tested from Pod/{0}.: Pod/{0} からの接続はテストしていません。
