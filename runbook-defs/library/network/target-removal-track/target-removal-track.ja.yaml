texts: ja
title: 一時的に登録を解除したターゲットを追跡する
summary: load-balancer-recover がターゲットごとに開始します。ターゲットが再登録されるか、そのインスタンス・ネットワークインターフェイス・ターゲットグループのいずれかがなくなると終了します。それまでは担当者にリマインドします。何も変更しません。
temporary: ターゲット ${params.id}:${params.port} を ${params.targetGroup} から登録解除中
parameters.targetGroup: ターゲットグループの ARN
parameters.id: ターゲットのインスタンス ID または IP アドレス
parameters.port: そのポート
parameters.region: リージョン。空なら対象のリージョン
inForce.title: ターゲットが再登録されるのを待つ
inForce.status: ターゲットは登録解除のままです
ended.message: ${params.id} が再登録されたか、ターゲットグループがなくなりました。
drained.title: 最初の確認まで待つ
instance.title: インスタンスが終了されるのを待つ
instance.status: インスタンスはまだあります
terminated.message: インスタンス ${params.id} は終了されました。
address.title: アドレスのネットワークインターフェイスを探す
interface.title: ネットワークインターフェイスが削除されるのを待つ
interface.status: ネットワークインターフェイスはまだあります
deleted.message: ${params.id} のネットワークインターフェイスは削除されました。
words:
  "{0} is still deregistered. Replace it, or once it is repaired: aws elbv2 register-targets --target-group-arn {1} --targets Id={0},Port={2} --region {3}.":
    "{0} は登録解除のままです。置き換えるか、修復後に実行してください: aws elbv2 register-targets --target-group-arn {1} --targets Id={0},Port={2} --region {3}。"
