texts: ja
title: ボリュームがどのインスタンスにもアタッチされていない
parameters.volume: PersistentVolume 名
ebs.message: アタッチ先を EC2 で確認できるのは EBS ボリュームだけです。
free.message: ${steps.disk.users.join(", ")} に ${steps.volume.volumeId} がアタッチされたままで、書き込む可能性があります。インスタンスを停止してデタッチしてください。
