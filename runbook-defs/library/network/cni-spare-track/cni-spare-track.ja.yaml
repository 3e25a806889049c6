texts: ja
title: VPC CNI の予備アドレスの削減を追跡する
summary: vpc-cni-ip-exhaustion が開始します。アドオンの WARM_IP_TARGET が 2 でなくなると終了します。予備アドレスが少ないと Pod の一斉起動が遅くなるため、それまでは担当者にリマインドします。何も変更しません。
temporary: 各ノードの予備 IP アドレスを 2 個に削減中
inForce.title: 設定が変更されるのを待つ
inForce.status: WARM_IP_TARGET はまだ 2 です
ended.message: VPC CNI の予備アドレスの削減は解除されています。
words:
  "The nodes of {0} still keep only two spare addresses, which can hinder a recovery. Once the subnets have room, remove WARM_IP_TARGET and MINIMUM_IP_TARGET from the add-on vpc-cni.":
    "{0} のノードの予備アドレスは 2 個のままで、復旧を妨げることがあります。サブネットに余裕ができたら、アドオン vpc-cni から WARM_IP_TARGET と MINIMUM_IP_TARGET を削除してください。"
