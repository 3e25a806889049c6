image: 1.0.0
frontend: 1.0.0
checksum: none
