echo "${A}"
