GetCallerIdentity:
  answers:
    account: { text: The account., example: "111122223333" }
    arn: { text: The identity that Tasuki acts as., example: "arn:aws:sts::111122223333:assumed-role/tasuki/x" }
