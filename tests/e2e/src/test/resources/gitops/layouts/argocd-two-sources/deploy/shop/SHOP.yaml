image: 1.4.1
frontend: 2.0.0
checksum: none
