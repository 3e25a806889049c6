texts: ja
title: メッシュのコントロールプレーンを確認し、停止していれば終了
down.message: ${steps.plane.down[0].name} に利用可能な Pod がなく、変更がプロキシに届きません。
plane.title: コントロールプレーンを確認（${selector}）
