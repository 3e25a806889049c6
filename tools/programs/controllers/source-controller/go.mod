module dev.tasuki/tools/controllers/source-controller

go 1.27.3

require github.com/fluxcd/source-controller v1.10.3

replace github.com/opencontainers/go-digest => github.com/opencontainers/go-digest v1.0.1-0.20220411205349-bde1400a84be
