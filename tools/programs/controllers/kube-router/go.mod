module dev.tasuki/tools/controllers/kube-router

go 1.27.0

require github.com/cloudnativelabs/kube-router/v2 v2.1.0
