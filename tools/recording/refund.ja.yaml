texts: ja
title: 二重請求の返金
pay.title: 返金する
pay.gate: 3 件の注文を返金しますか？
pay.undo: 返金は取り消せません。
