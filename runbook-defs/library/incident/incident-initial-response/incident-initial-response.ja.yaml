texts: ja
title: インシデントの初動対応（最初の 15 分）
summary: >-
  クラスターとそのアカウントを簡易点検し、サービスカタログから影響範囲を調べ、それに応じた重大度でインシデントを起票します。対応中のものがあれば合流します。
  インシデントは誰かが応答するまで呼び出しを続け、最初に応答した人がインシデントコマンダーになります。専用チャンネルも作られます。
  続いて切り分け結果の記録、チケットの起票、最初の状況報告、候補のランブック（最大 5 つ）による診断を行います。システムは変更しません。
  閲覧を制限する場合は、先にインシデントを起票し、その中でこのランブックを開始してください。
symptoms.1: 原因不明の障害
symptoms.2: 顧客からエラーの連絡
symptoms.3: ランブックのない重大アラート
parameters.summary: 何が起きているか（1 行）
parameters.service: 疑わしいサービス（カタログ上の名前）
parameters.namespace: クラスター内の Namespace
parameters.workload: 障害の対象（Deployment/api など）。空ならサービスと同じ名前の Service
parameters.url: 外形監視が失敗している URL またはアドレス。その先にある Service を診断する
parameters.impact: 影響を受ける利用者の範囲。unknown ならサービスの tier か alertSeverity で判断し、どちらも使えなければ most とみなす
parameters.security: 攻撃の兆候がある（CSIRT も呼び出す）
parameters.category: 点検する領域
parameters.alertName: アラート名。担当者からの連絡なら空
parameters.alertSeverity: アラートの重大度。影響範囲が不明で、サービスがカタログにない場合に使う
parameters.detected: 検知日時
probes.title: 簡易点検
around.title: 周辺の状況
service.title: サービスの影響範囲
fitting.title: 候補のランブック
fitting.evidence: 一次切り分け時点の候補ランブック
explained.message: '一次切り分けで検出: ${vars.seen.join(", ")}。インシデントの起票と呼び出しは行っていません。'
finding.fix: インシデントを起票して関係者を呼び出す
finding.message: >-
  利用者への影響: ${vars.impact}（${listed(vars.whom, "カタログに記載なし")}）。検出: ${listed(vars.seen, "なし（正常とは限りません）")}。${steps.probes.cause.ja}
  点検できなかった項目: ${listed(steps.probes.unread, "なし")}。候補のランブック: ${listed(vars.next, "なし")}。
  実行するとインシデントを起票して関係者を呼び出します。今回は誰も呼び出していません。
open.title: インシデントの起票と呼び出し
incident.title: インシデントの確認
record.title: 切り分け結果の記録
fact.title: 検出内容の記録
cause.title: 診断結果の記録
news.title: 最初の状況報告
ticket.title: チケットの起票
link.title: チケットをカードに掲載
diagnose.title: 候補のランブックによる診断
opened.message: '以降の対応は ${steps.open.id}（${steps.incident.severity}）で行います。検出: ${listed(vars.seen, "なし（正常とは限りません）")}。${steps.probes.cause.ja}'
words:
  "The first triage found: {0}.": "一次切り分けで検出: {0}。"
  nothing, which is not an all-clear: なし（正常とは限りません）
  "Not probed: {0}. Runbooks that fit: {1}.": "点検できなかった項目: {0}。候補のランブック: {1}。"
  none: なし
  "{0}. May be affected: {1}. The cause is under investigation.": "{0}。影響の可能性: {1}。原因を調査中です。"
  not known: 不明
