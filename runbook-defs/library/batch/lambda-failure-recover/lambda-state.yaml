block: lambda-state
title: Read the version and limits of a function
region: ${params.region}
parameters:
  name: { type: string, description: Of the function }
  alias: { type: string, description: Empty for its only alias }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
limits:
  maxReleaseAge: { type: duration, default: 1d, min: 10m, max: 30d, description: How old a release may be to be rolled back without toVersion }
  memoryFullPercent: { type: number, default: 98, min: 80, max: 100, description: The memory use in percent that counts as exhausted }
steps:
  - id: aliases
    action: aws.call
    with: { service: lambda, operation: ListAliases, complete: true,
            params: { functionName: "${params.name}" } }
    evidence: The aliases before any change
    keep: { meant: 'result.aliases.filter(a, params.alias in ["", a.name])', names: "result.aliases.map(a, a.name)" }
  - assert: size(steps.aliases.meant) == 1 || (params.alias == "" && size(steps.aliases.names) == 0)
    message: Set "alias" to the one that fails. The function has ${listed(steps.aliases.names, "none")}.
  - set:
      version: steps.aliases.meant.map(a, a.functionVersion)[?0].orValue("$LATEST")
      weights: steps.aliases.meant.map(a, a.routingConfig.additionalVersionWeights)[?0].orValue({})
  - id: settings
    action: aws.call
    with: { service: lambda, operation: GetFunctionConfiguration,
            params: { functionName: "${params.name}", qualifier: "${vars.version}" } }
    evidence: The settings before any change
    keep:
      timeout: result.timeout
      memory: result.memorySize
      logGroup: listed(result.loggingConfig.logGroup, "/aws/lambda/" + params.name)
      modified: timestamp(result.lastModified.replace("+0000", "Z"))
  - id: used                              # only $LATEST can get more, and logs are read in the target's region only
    title: How much memory did its calls use?
    when: vars.version == "$LATEST" && params.region in ["", target.region]
    action: aws.logs.query
    with:
      logGroups: ["${steps.settings.logGroup}"]
      query: filter @type = "REPORT" | stats max(@maxMemoryUsed / @memorySize) as share
      window: 10m
    keep: { full: 'result.rows.exists(row, double(row[?"share"].orValue("0")) >= limits.memoryFullPercent / 100.0)' }
    timeout: 2m
    on-failure: continue                  # a function need not have a log
  - id: versions
    when: vars.version != "$LATEST"
    action: aws.call
    with: { service: lambda, operation: ListVersionsByFunction, limit: 2000,
            params: { functionName: "${params.name}" } }
    keep:                                 # of a list that was cut, the newest are missing
      previous: >-
        result.truncated ? 0 : max([0] + result.versions.filter(v, v.version != "$LATEST").map(v, int(v.version))
        .filter(v, v < int(vars.version)))
  - id: concurrency
    action: aws.call
    with: { service: lambda, operation: GetFunctionConcurrency,
            params: { functionName: "${params.name}" } }
  - id: longest
    action: aws.metric
    with: { namespace: AWS/Lambda, metric: Duration, statistic: Maximum, dimensions: { FunctionName: "${params.name}" } }
  - set:
      hasCanary: size(vars.weights) > 0
      previous: steps.versions.previous.orValue(0)    # 0 if there is none, or it is not known
      isRecent: steps.settings.modified > run.started - limits.maxReleaseAge
outputs:
  alias: steps.aliases.meant.map(a, a.name)[?0].orValue("")
  revision: steps.aliases.meant.map(a, a.revisionId)[?0].orValue("")
  version: vars.version
  weights: vars.weights
  modified: steps.settings.modified
  fallback: >-                            # the version to go back to; empty if there is none
    vars.hasCanary ? vars.version : vars.isRecent && vars.previous > 0 ? string(vars.previous) : ""
  timeout: steps.settings.timeout
  memory: steps.settings.memory
  memoryIsFull: steps.used.full.orValue(false)
  longest: 'steps.longest.found ? int(steps.longest.max) / 1000 : -1'    # seconds; -1 without data
  reserved: steps.concurrency.reservedConcurrentExecutions    # 0: none, or someone has switched the function off
