resources:
  databases:
    orders: { DBInstanceIdentifier: orders, DBInstanceStatus: available }
