texts: ja
title: URL の先にある Service の診断
summary: クラスターの Service とルートから URL の宛先を特定し、診断結果を示して実行を終了します。
parameters.url: URL またはアドレス
parameters.namespace: Service が見つからない場合に診断する Namespace
backend.title: URL の先にある Service を特定
nowhere.message: ${vars.way.ja}診断は行っていません。このクラスターで提供している場合は、アラートにラベル「namespace」を付けてください。
cause.title: 原因を診断
resources.title: 経路上のリソースについて CloudTrail と AWS Health を確認
found.message: ${vars.way.ja}
words:
  "{0} leads to {1} in {2}.": "{0} の宛先は {2} の {1} です。"
  "{0} leads to several Services in {1}.": "{0} の宛先は {1} の複数の Service です。"
  "{0} could not be traced to a Service of this cluster.": "{0} の宛先の Service を、このクラスター内で特定できませんでした。"
  "{0} could not be traced to a Service; these kinds could not be listed: {1}.": "{0} の宛先の Service を特定できませんでした。一覧を取得できなかった種類: {1}。"
