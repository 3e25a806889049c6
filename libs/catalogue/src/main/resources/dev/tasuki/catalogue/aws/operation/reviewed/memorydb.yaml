changes:
  FailoverShard:
    risk: disruptive
    repeat: ask
    summary: "A test tool of AWS, limited in number and possibly blocked in large events: for drills only."
