like: rds
