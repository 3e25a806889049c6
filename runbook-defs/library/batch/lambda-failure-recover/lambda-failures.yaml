block: lambda-failures
title: Read the errors and throttles of a function in the last ten minutes
region: ${params.region}
parameters:
  name: { type: string, description: Of the function }
  alias: { type: string, description: Only calls of this alias; empty for all }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - set:
      dimensions: >-
        params.alias == "" ? {"FunctionName": params.name}
        : {"FunctionName": params.name, "Resource": params.name + ":" + params.alias}
  - id: errors                            # each call counts 0 or 1, so the average is the share that fails
    action: aws.metric
    with: { namespace: AWS/Lambda, metric: Errors, dimensions: "${vars.dimensions}", window: 10m }
  - id: throttles
    action: aws.metric
    with: { namespace: AWS/Lambda, metric: Throttles, statistic: Sum, dimensions: "${vars.dimensions}", window: 10m }
outputs:
  percent: >-                             # -1 without data; a throttled call has no value of Errors
    steps.errors.found || steps.throttles.found ? double(int(steps.errors.average * 1000.0)) / 10.0 : -1.0
  throttled: int(steps.throttles.sum)
  dimensions: vars.dimensions
