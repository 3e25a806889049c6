module dev.tasuki/tools/argo-workflows

go 1.27.3

require github.com/argoproj/argo-workflows/v4 v4.0.5
