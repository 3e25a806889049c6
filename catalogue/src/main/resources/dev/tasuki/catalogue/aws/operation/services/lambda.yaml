ListFunctions:
  answers:
    functions: { records: The functions. }
    functions.functionName: { text: Its name., example: cleanup }
    functions.functionArn: { text: Its ARN., example: "arn:aws:lambda:eu-west-1:111122223333:function:cleanup" }
    functions.role: { text: The role it runs as., example: "arn:aws:iam::111122223333:role/api" }
    functions.lastModified: { text: When it was changed., example: "2026-11-22T08:00:00.000+0000" }
DeleteFunction:
  takes:
    functionName: { text: The function., example: cleanup }
