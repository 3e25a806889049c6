texts: ja
title: 遮断したバケットやスナップショットを、担当者が第三者としてテスト
summary: Tasuki 自身のリクエストは所有者のものなので、確認にはなりません。
parameters.name: 名前または ID
parameters.kind: 対象の種類
tested.title: 第三者のアクセスが拒否されることをテスト
tested.text: >-
  ${params.name} の封じ込めは、テストするまで未完了です。${params.kind == "bucket" ? "公開されていたオブジェクトを認証なしで（CloudFront があればその経由でも）要求してください: aws s3api head-object --no-sign-request --bucket " + params.name + " --key KEY" : "共有先でないアカウントから、パブリックスナップショットの中にないことを確認してください。"}
  まだ取得できる場合は、その経路を直ちに遮断してください。
tested.fields.refused: 第三者のアクセスは拒否される
