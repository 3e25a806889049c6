texts: ja
title: 障害のある宛先からのメッシュトラフィックの切り替え
summary: >-
  Service の VirtualService または HTTPRoute を確認し、承認後、同じルールの正常な宛先にトラフィックを移します。
  Ready な Pod がない宛先からは一度に、指定した宛先からは 10、50、100 % と段階的に移します。重みは残り、Argo CD の自動同期は停止したままです。
  代わりに、設定が古いプロキシや istiod の再起動、AuthorizationPolicy の一時停止もできます。
  DENY を止めると通る通信が増えます。ALLOW を止めるとすべての呼び出し元が通り、他の ALLOW が残る場合は逆に通る通信が減ります。
  ルートのその他の変更、EnvoyFilter、メッシュのリビジョンは、管理元で手動で元に戻します。
symptoms.1: 503 no healthy upstream
symptoms.2: カナリアがエラーを返す
symptoms.3: Istio や Linkerd の 5xx
symptoms.4: プロキシの設定が同期されない
parameters.namespace: Namespace
parameters.service: リクエストが失敗している Service
parameters.from: 障害のある宛先。空なら Ready な Pod がない宛先
parameters.restart: 切り替えの代わりに再起動する Deployment
parameters.suspend: 切り替えの代わりに一時停止する Istio の AuthorizationPolicy
parameters.suspendFor: 一時停止する最長時間
parameters.pods: 移行先に必要な Ready な Pod の数
parameters.argoNamespace: Argo CD の Namespace
parameters.hold: 各段階の後に様子を見る時間
parameters.steady: Istio のエラー率が ${limits.errorPercent} % 未満を保つべき時間
limits.errorPercent: 変更後にサービスが下回るべきエラー率（%）
single.message: restart と suspend はどちらか一方だけ指定してください。
route.title: リクエストの宛先を確認
unclear.message: >-
  ${params.service} に障害のある宛先は見つかりません: ${listed(vars.shown.ja, "ルートなし")}。バージョン別のエラーと
  istioctl proxy-status を確認し、from=宛先、restart=Deployment名、403 なら suspend=ポリシー名 を付けて開始してください。
byHand.message: >-
  ${steps.route.routes.join(", ")} の ${vars.from} が失敗しています:
  ${vars.shown.ja}。ルートは管理元で変更してください。 Tasuki が変更できるのは、ルートが 1
  つ、同じルールの正常な宛先が 1 つで、Flux やコントローラーの管理外の場合です。${vars.owner.name}
finding.fix: トラフィックを ${vars.to} へ移す
finding.cause: ${steps.route.routes[0]} は、Ready な Pod が ${vars.bad[0].ready} 個の ${vars.from} にトラフィックを送っています（${vars.shown.ja}）。
finding.advice: 実行すると ${vars.to} に移します。移行先が負荷に耐えられるかと、ルートの変更者を確認してください。
sized.message: ${vars.to} の負荷が 2 倍を超えます（${vars.shown.ja}）。必要な Ready な Pod の数を pods=N で指定して、もう一度開始してください。
sealed.evidence: 変更前の宛先と重み
move.gate: ${vars.from} の全トラフィックを ${vars.to} に移しますか？ 現在は ${vars.shown.ja}。Argo CD 管理下では自動同期を一時停止し、Git がクラスターと一致したら再承認なしで再開します。
pause.title: Argo CD の自動同期を停止
errors.title: Istio のエラーの解消を確認（Prometheus にある場合）
unchecked.message: >-
  変更は完了しました。${steps.errors.checked ? "エラー率は低い状態ですが、変更前に高かったことは確認できていません" : "エラー率は未確認です"}。${steps.harm.summary.ja}${params.restart == ""
  ? "新しい重みを Git に反映してください。一時停止した自動同期はその後に再開されます。" : ""}
moved.message: >-
  トラフィックを移しました。${steps.harm.gone ? steps.harm.summary.ja : vars.effect.ja}新しい重みを Git に反映してください。一時停止した自動同期はその後に再開されます。
move.title: トラフィックを移行
restarted.message: >-
  ${params.restart} を再起動しました。${steps.harm.gone ? steps.harm.summary.ja : vars.effect.ja}ルートは変更していません。
control.title: メッシュのコントロールプレーンを確認
policy.title: AuthorizationPolicy を一時停止
proxies.title: Deployment を再起動
sealed.title: 重みを証跡として保全
traffic.title: 重みを変更
earlier.title: 変更前のエラー率を確認
words:
  "{0} has weight {1} and {2} Ready pods": "{0} は重み {1}・Ready {2} 個"
  "; ": 、
  "The error rate was {0} %, and has stayed under {1} %.": "エラー率は {0} % でしたが、現在は {1} % 未満で安定しています。"
