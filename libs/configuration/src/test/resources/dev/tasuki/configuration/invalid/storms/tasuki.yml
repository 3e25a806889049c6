storms:
  runs-per-hour: 0
  cooldown: 10s
  runbooks:
    node-replace: { loop-after: many, settle: 2d }
    Node_Drain: {}
