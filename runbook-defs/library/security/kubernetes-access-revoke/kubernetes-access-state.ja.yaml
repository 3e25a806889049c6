texts: ja
title: ユーザーにクラスターの権限を与えているバインディングとアクセスポリシーを確認
summary: 削除できるのは、指定されたバインディングと、他の対象を含まないバインディングです。クラスターや Tasuki に必要なものは削除しません。
parameters.user: 監査ログ上の名前、または IAM の ARN。空でも可
parameters.binding: バインディング名。空でも可
readable.message: ${params.user} のアクセスエントリを参照できません。tasuki.yml の eks-name と Tasuki の権限を確認してください。
