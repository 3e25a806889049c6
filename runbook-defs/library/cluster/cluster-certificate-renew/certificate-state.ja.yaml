texts: ja
title: cert-manager の証明書、または kubelet の証明書要求の確認
parameters.certificate: NAMESPACE/NAME または Node/NAME
