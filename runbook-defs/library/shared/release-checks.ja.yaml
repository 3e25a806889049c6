texts: ja
title: 以前のリリースに戻せるかの確認
summary: スキーマが変わっている場合や、イメージが ECR にない場合は実行しません。他のレジストリは確認しません。
parameters.images: 以前のリリースのイメージ
parameters.forwardOnly: リリース間でアノテーション tasuki.dev/schema-version が異なる
schema.message: 新しいリリースで DB スキーマが変わっており、戻すとデータを壊すおそれがあります。担当チームに修正を依頼してください。
ecr.title: ${image} が残っているか確認
there.message: 以前のイメージ ${image} は ECR にありません。再ビルドするか、別のリビジョンを選んでください。
