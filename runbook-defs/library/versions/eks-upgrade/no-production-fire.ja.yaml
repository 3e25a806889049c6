texts: ja
title: 本番環境でほかの重大アラートは発火していません
parameters.except: この実行が対象とするアラートの名前
assert-1.message: Alertmanager を読み取れないため（${failure.critical}）、本番環境で障害が起きているか分かりません。
assert-2.message: ${target.name} で重大アラート（${steps.critical.names.orValue([]).join(", ")}）が発火しています。先に解消するか、サイレンスしてください。
