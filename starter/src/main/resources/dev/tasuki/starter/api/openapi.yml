openapi: 3.1.0
info:
  title: Tasuki
  version: "1"
  description: >-
    Starts, shows and approves runs, as the command line does. Bodies are at most 1 MiB. Every
    error is application/problem+json with a code. An API client may call only listRunbooks,
    planRun and the operations that start, list and show runs or read their output. All others
    that take a token need that of a member, or for MCP that of an agent.
security:
  - token: []
paths:
  /api/v1/runbooks:
    get:
      operationId: listRunbooks
      summary: The loaded runbooks
      parameters:
        - name: words
          in: query
          description: All of them must occur in id, title, summary, category or triggers.
          schema: { type: string }
      responses:
        "200":
          description: Sorted by id
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/RunbookSummary" } }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runbooks/reload:
    post:
      operationId: reloadRunbooks
      summary: Reads the folders, the bundle or the branch now; with any error, nothing changes
      responses:
        "200":
          description: What was added, changed and removed
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReloadAnswer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/plans:
    post:
      operationId: planRun
      summary: Previews a run without starting it
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/StartRequest" }
      responses:
        "200":
          description: Steps, targets, risks, gates with their approvers, and rollback
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PlanAnswer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/one-off-plans:
    post:
      operationId: planOneOffRun
      summary: Shows the steps that proposed commands become, and reads nothing from the target
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/OneOffRequest" }
      responses:
        "200":
          description: The steps, who must approve them, and the digest that a start needs
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OneOffPlan" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/one-off-runs:
    post:
      operationId: startOneOffRun
      summary: Starts a planned one-off run, which begins with its approval request
      parameters:
        - { name: Idempotency-Key, in: header, description: The same request with the same key is the same run., schema: { type: string } }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/OneOffRequest" }
      responses:
        "202":
          description: The run was started or joined
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StartAnswer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs:
    get:
      operationId: listRuns
      summary: Runs, the newest first, 100 a page
      parameters:
        - { name: state, in: query, schema: { $ref: "#/components/schemas/RunState" } }
        - { name: target, in: query, schema: { type: string } }
        - { name: person, in: query, description: "Who requested the run, opened it as a fix, or started it as an agent: a user, a client, or an integration such as alert:main.", schema: { type: string } }
        - { name: since, in: query, description: "Only runs started since then: a time, or how long ago.", schema: { type: string, examples: ["2h", "2026-12-18T15:00:00+09:00"] } }
        - { name: until, in: query, description: Only runs started until then., schema: { type: string } }
        - { name: page, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 1 } }
        - { name: runbook, in: query, schema: { type: string } }
        - { name: object, in: query, description: "A host, node, workload or other object that the run was about.", schema: { type: string } }
      responses:
        "200":
          description: From Temporal's visibility store, which may lag briefly
          headers:
            Tasuki-Next-Page:
              description: The number of the next page, if there is one.
              schema: { type: integer }
            Tasuki-Unread-Runs:
              description: With "object", the number of runs that could not be read in time. Repeat the request to search them.
              schema: { type: integer }
            Tasuki-Searched-Runs:
              description: With "object", the number of runs that were searched, if older ones were left out.
              schema: { type: integer }
            Tasuki-Missing-Attribute:
              description: The search attribute that the filter needs and Temporal's namespace lacks. Only the first 2,000 runs were searched, open ones first.
              schema: { type: string }
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/RunSummary" } }
        default: { $ref: "#/components/responses/Problem" }
    post:
      operationId: startRun
      summary: Starts a run
      parameters:
        - name: Idempotency-Key
          in: header
          description: The same key with the same caller, runbook and target gives the same run. A system that sends it with another mode or other parameters gets 422.
          schema: { type: string }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/StartRequest" }
      responses:
        "202":
          description: Temporal has accepted the run
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StartAnswer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}:
    parameters:
      - $ref: "#/components/parameters/Run"
    get:
      operationId: getRun
      summary: One run
      description: >-
        A folded view has counts and groups for each loop of more than five items, in "loops", and
        the steps of only some items. Then "leftOut" counts what its lists lack. A view is folded
        if you give any of these parameters, or if it would be larger than 1 MiB.
      parameters:
        - { name: folded, in: query, schema: { type: boolean, default: false } }
        - { name: item, in: query, schema: { type: string }, description: The name or the path of the loop item whose steps are wanted. }
        - { name: page, in: query, schema: { type: integer, minimum: 1, maximum: 1000 }, description: "Lists the items of each loop, 100 a page, failures first." }
        - { name: state, in: query, schema: { type: string, enum: [unknown, failed, unreachable, skipped, running, undone, done, waiting] }, description: Lists only the items in this state. }
      responses:
        "200":
          description: Its state, its changes so far, and what it is waiting for
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunPage" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/decisions:
    parameters:
      - $ref: "#/components/parameters/Run"
    post:
      operationId: decide
      summary: Approves or denies an open approval request
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DecisionRequest" }
      responses:
        "200":
          description: Accepted, now or by an earlier identical request
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/answers:
    parameters:
      - $ref: "#/components/parameters/Run"
    post:
      operationId: answerForm
      summary: Answers an open form
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/AnswerRequest" }
      responses:
        "200":
          description: Accepted, now or by an earlier identical request
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/output:
    parameters:
      - $ref: "#/components/parameters/Run"
    get:
      operationId: listScriptLogs
      summary: The ids of the logs of a run's scripts
      responses:
        "200":
          description: One for each execution that has output, beginning with the one written last
          content:
            application/json:
              schema: { type: array, items: { type: string } }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/output/{log}:
    parameters:
      - $ref: "#/components/parameters/Run"
      - { name: log, in: path, required: true, schema: { type: string } }
    get:
      operationId: getScriptLog
      summary: What a script has printed so far, masked
      parameters:
        - { name: after, in: query, description: The number of the last line that you have, schema: { type: integer } }
      responses:
        "200":
          description: The log. A skipped line number means that output was omitted
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScriptLog" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/log:
    parameters:
      - $ref: "#/components/parameters/Run"
    get:
      operationId: getLogAsText
      summary: What all scripts of a run have printed, masked, as plain text
      parameters:
        - { name: search, in: query, description: "Only the lines that have this text, and the logs of hosts that have it.", schema: { type: string } }
      responses:
        "200":
          description: Each log below a line with its step and host
          content:
            text/plain:
              schema: { type: string }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/runbook:
    parameters:
      - $ref: "#/components/parameters/Run"
    get:
      operationId: getRunAsRunbook
      summary: The steps of a one-off run, as a runbook
      parameters:
        - { name: name, in: query, required: true, description: The id of the new runbook., schema: { type: string } }
      responses:
        "200":
          description: The text of the file NAME.yaml
          content:
            text/plain:
              schema: { type: string }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/runbook-test:
    parameters:
      - $ref: "#/components/parameters/Run"
    get:
      operationId: getRunAsRunbookTest
      summary: A test of the runbook that a one-off run becomes
      parameters:
        - { name: name, in: query, required: true, description: The id of the new runbook., schema: { type: string } }
      responses:
        "200":
          description: The text of the file NAME.test.yaml
          content:
            text/plain:
              schema: { type: string }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/tables/{name}:
    parameters:
      - $ref: "#/components/parameters/Run"
      - { name: name, in: path, required: true, schema: { type: string } }
    get:
      operationId: getOutputAsCsv
      summary: An output that is a list, as CSV
      responses:
        "200":
          description: UTF-8 with a byte order mark. A text that a spreadsheet would compute has an apostrophe in front
          content:
            text/csv:
              schema: { type: string }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/rerun:
    parameters:
      - $ref: "#/components/parameters/Run"
    get:
      operationId: getRepeatedStart
      summary: The request that repeats an ended run. Nothing is started
      responses:
        "200":
          description: The request, and how it differs from that run
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RepeatedStart" }
        default: { $ref: "#/components/responses/Problem" }
    post:
      operationId: runAgain
      summary: Starts a new run with the inputs of an ended one, unless the runbook has changed since
      parameters:
        - { name: Idempotency-Key, in: header, description: A repeated request with the same key starts nothing more., schema: { type: string } }
      responses:
        "202":
          description: Temporal has accepted the run
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StartAnswer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/delayed-starts:
    get:
      operationId: listDelayedStarts
      summary: The starts that wait for their time, and those that have ended within a week
      responses:
        "200":
          description: The waiting ones first
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/DelayedStart" } }
        default: { $ref: "#/components/responses/Problem" }
    post:
      operationId: startLater
      summary: Requests a start at a later time, when it is checked again
      parameters:
        - { name: Idempotency-Key, in: header, description: A repeated request with the same key starts nothing more., schema: { type: string } }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DelayedStartRequest" }
      responses:
        "200":
          description: Temporal has stored the request
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DelayedStart" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/delayed-starts/{id}/cancel:
    parameters:
      - { name: id, in: path, required: true, schema: { type: string } }
    post:
      operationId: cancelDelayedStart
      summary: Cancels a start that waits for its time
      responses:
        "200":
          description: The run will not start
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/files:
    parameters:
      - $ref: "#/components/parameters/Run"
    get:
      operationId: listRunFiles
      summary: The files that a run was given, and those that its scripts have returned
      parameters:
        - { name: page, in: query, description: From 1. A page has up to 100 returned files, schema: { type: integer } }
      responses:
        "200":
          description: The parameters, and then the returned files, the newest first. A header names the next page, as in the list of runs
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/RunFile" } }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/files/{file}:
    parameters:
      - $ref: "#/components/parameters/Run"
      - { name: file, in: path, required: true, description: The id in the list of the run's files, schema: { type: string } }
    get:
      operationId: downloadRunFile
      summary: The content of one of a run's files
      responses:
        "200":
          description: The file, as an attachment
          content:
            application/octet-stream:
              schema: { type: string, format: binary }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/files:
    post:
      operationId: uploadFile
      summary: Uploads a file of up to 5 MiB, for a parameter of type file
      parameters:
        - { name: name, in: query, required: true, description: The file's name, schema: { type: string } }
      requestBody:
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "200":
          description: Stored. Give the reference as the parameter's value when you start a run
          content:
            application/json:
              schema: { $ref: "#/components/schemas/UploadAnswer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/review:
    parameters:
      - $ref: "#/components/parameters/Run"
    get:
      operationId: getReview
      summary: The break-glass approvals of a run, and their review
      responses:
        "200":
          description: The gates, in order, and the review once there is one
          content:
            application/json:
              schema: { type: object }
        default: { $ref: "#/components/responses/Problem" }
    post:
      operationId: review
      summary: Records a second user's review of a break-glass approval
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ReviewRequest" }
      responses:
        "200":
          description: Accepted, or already reviewed
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/commands:
    parameters:
      - $ref: "#/components/parameters/Run"
    post:
      operationId: command
      summary: Continues a held run, or aborts a run
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/CommandRequest" }
      responses:
        "200":
          description: Accepted, now or by an earlier identical request
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/incidents:
    get:
      operationId: listIncidents
      summary: The incidents that the caller may see, the newest first
      parameters:
        - { name: all, in: query, schema: { type: boolean, default: false }, description: Also those closed within 400 days. }
      responses:
        "200":
          description: The incidents, each with its log
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/Incident" } }
        default: { $ref: "#/components/responses/Problem" }
    post:
      operationId: openIncident
      summary: Opens an incident, with the caller as incident commander
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/OpenIncidentRequest" }
      responses:
        "200":
          description: The incident that this request has opened
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Incident" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/incidents/{id}:
    parameters:
      - { name: id, in: path, required: true, schema: { type: string }, description: "Such as INC-2026-0142, or 142." }
    get:
      operationId: getIncident
      summary: One incident; a restricted one is unknown outside its group
      responses:
        "200":
          description: The incident
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Incident" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/incidents/{id}/commands:
    parameters:
      - { name: id, in: path, required: true, schema: { type: string }, description: "Such as INC-2026-0142, or 142." }
    post:
      operationId: commandIncident
      summary: Sends a command to an incident
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/IncidentRequest" }
      responses:
        "200":
          description: Accepted, now or by an earlier identical request
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/schedules:
    get:
      operationId: listSchedules
      summary: The schedules
      responses:
        "200":
          description: Those whose runs the caller may view
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/ScheduleSummary" } }
        default: { $ref: "#/components/responses/Problem" }
    post:
      operationId: pauseSchedule
      summary: Pauses or resumes a schedule
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ScheduleRequest" }
      responses:
        "200":
          description: Done
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/readiness:
    get:
      operationId: getReadiness
      summary: The problems that the last nightly check found
      responses:
        "200":
          description: With the findings that the caller may view
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReadinessReport" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/issuers:
    get:
      operationId: listIssuers
      summary: Where users log in
      security: []
      responses:
        "200":
          description: The OpenID providers for users
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/LoginIssuer" } }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/sessions:
    post:
      operationId: beginSession
      summary: Exchanges the bearer token, a user's OIDC token, for a session
      responses:
        "200":
          description: A bearer token that expires
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SessionAnswer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/sign-in-links:
    post:
      operationId: makeSignInLink
      summary: Makes a link that signs the token's user in to the console, once, within 10 minutes
      responses:
        "200":
          description: The link, which is a secret until it is used
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SignInLink" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/failures:
    get:
      operationId: listFailures
      summary: What alerts and triages have found broken within a day, and the schedules that need attention. Only for members
      parameters:
        - { name: language, in: query, schema: { type: string, enum: [en, ja], default: en } }
      responses:
        "200":
          description: One entry for each cause, the newest first
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FailureList" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/fixes/{number}:
    parameters:
      - $ref: "#/components/parameters/Run"
      - { name: number, in: path, required: true, description: Of the fix among those that the run proposes., schema: { type: integer, minimum: 0 } }
    post:
      operationId: startFix
      summary: Starts a fix that a run has proposed, or joins its open run. Only for members
      responses:
        "200":
          description: The run of the fix. If "started" is absent, confirm the plan of "request" and start that
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FixAnswer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/runs/{id}/rerun-failed:
    parameters:
      - $ref: "#/components/parameters/Run"
    post:
      operationId: rerunFailedItems
      summary: Starts a new run on the unfinished loop items of an ended run. Only for members
      responses:
        "200":
          description: The new run, or an earlier such run that is open or has changed something
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StartAnswer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/temporary:
    get:
      operationId: listTemporaryMeasures
      summary: What is still paused, pinned or bypassed, the oldest first, 100 a page
      parameters:
        - { name: page, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 1 } }
      responses:
        "200":
          description: Each measure, with the open run that is there to end it
          headers:
            Tasuki-Next-Page:
              description: The number of the next page, if there is one.
              schema: { type: integer }
            Tasuki-Left-Out:
              description: The number of omitted entries, if the list is truncated.
              schema: { type: integer }
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/TemporaryMeasure" } }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/locks:
    get:
      operationId: listLocks
      summary: The locks that some run has or waits for, by key, 100 a page
      parameters:
        - { name: page, in: query, schema: { type: integer, minimum: 1, maximum: 1000, default: 1 } }
      responses:
        "200":
          description: Who has each, since when, what that run does, and who waits, in order
          headers:
            Tasuki-Next-Page:
              description: The number of the next page, if there is one.
              schema: { type: integer }
            Tasuki-Left-Out:
              description: The number of omitted entries, if the list is truncated.
              schema: { type: integer }
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/LockSummary" } }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/locks/take:
    post:
      operationId: takeLock
      summary: Takes a lock from a run that is waiting for a responder, and gives it to the next run
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/TakeLockRequest" }
      responses:
        "200":
          description: Accepted, now or by an earlier identical request
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/codec/decode:
    post:
      operationId: decodePayloads
      summary: Temporal's codec protocol. Decodes the encrypted and stored values of runs that the caller may view
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/TemporalPayloads" }
      responses:
        "200":
          description: The payloads in the same order; those that were not decoded are unchanged
          content:
            application/json:
              schema: { $ref: "#/components/schemas/TemporalPayloads" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/mcp:
    post:
      operationId: callMcp
      summary: One JSON-RPC message of the Model Context Protocol. Only for AI agents
      requestBody:
        required: true
        content:
          application/json:
            schema: { type: object }
      responses:
        "200":
          description: The answer to a request
          content:
            application/json:
              schema: { type: object }
        "202":
          description: A notification was taken
        default: { $ref: "#/components/responses/Problem" }
  /.well-known/oauth-protected-resource/api/v1/mcp:
    get:
      operationId: getMcpMetadata
      summary: Where hosted MCP clients sign in (RFC 9728)
      security: []
      responses:
        "200":
          description: The resource, its providers and its scopes
          content:
            application/json:
              schema: { type: object }
        "404":
          description: No agent has "sign-in"
  /api/v1/switches:
    get:
      operationId: getSwitches
      summary: What is paused
      responses:
        "200":
          description: Whether the record of switches was lost, and what is paused
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SwitchesAnswer" }
        default: { $ref: "#/components/responses/Problem" }
    post:
      operationId: turnSwitch
      summary: Pauses or resumes a run, a target or everything
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SwitchRequest" }
      responses:
        "200":
          description: Accepted, now or by an earlier identical request
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/on-call:
    get:
      operationId: listOnCall
      summary: Who is on call in each schedule
      responses:
        "200":
          description: The schedules, by name
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/OnCall" } }
        default: { $ref: "#/components/responses/Problem" }
    post:
      operationId: orderShift
      summary: Takes over a shift, or gives it back
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ShiftRequest" }
      responses:
        "200":
          description: The schedule afterwards
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OnCall" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/freezes:
    post:
      operationId: turnFreeze
      summary: Declares a freeze, or lifts one; they are shown with the switches
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/FreezeRequest" }
      responses:
        "200":
          description: Accepted, now or by an earlier identical request
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/incidents/{id}/report:
    get:
      operationId: reportOfIncident
      summary: The incident report; once signed, the signed version
      parameters:
        - { name: id, in: path, required: true, description: "The full id, or its number.", schema: { type: string } }
        - { $ref: "#/components/parameters/PaperFormat" }
        - { $ref: "#/components/parameters/PaperLanguage" }
        - { $ref: "#/components/parameters/PaperZone" }
      responses:
        "200":
          description: In JSON the ten fields are occurred, detected, cause, scope, course, timeTaken, recovery, prevention, evidence and reports. It also has overview and changes
          content:
            application/json:
              schema: { type: object, additionalProperties: true }
            text/markdown:
              schema: { type: string }
            application/pdf:
              schema: { type: string, format: binary }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/incidents/{id}/summary:
    get:
      operationId: summaryOfIncident
      summary: A summary for responders who join late
      parameters:
        - { name: id, in: path, required: true, description: "The full id, or its number.", schema: { type: string } }
        - { name: worded, in: query, description: Adds a summary written by the configured model., schema: { type: boolean } }
        - { $ref: "#/components/parameters/PaperFormat" }
        - { $ref: "#/components/parameters/PaperLanguage" }
        - { $ref: "#/components/parameters/PaperZone" }
      responses:
        "200":
          description: In JSON a headline, and sections with a heading and lines
          content:
            application/json:
              schema: { type: object, additionalProperties: true }
            text/markdown:
              schema: { type: string }
            application/pdf:
              schema: { type: string, format: binary }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/incident-figures:
    get:
      operationId: figuresOfIncidents
      summary: Incident metrics, with response times, runs by runbook and load by responder
      parameters:
        - { name: from, in: query, description: The first day; by default that of this quarter., schema: { type: string, format: date } }
        - { name: until, in: query, description: The day after the last; by default three months later., schema: { type: string, format: date } }
        - { $ref: "#/components/parameters/PaperFormat" }
        - { $ref: "#/components/parameters/PaperLanguage" }
        - { $ref: "#/components/parameters/PaperZone" }
      responses:
        "200":
          description: Of the incidents that the caller may see and that were opened in the period
          content:
            application/json:
              schema: { type: object, additionalProperties: true }
            text/markdown:
              schema: { type: string }
            application/pdf:
              schema: { type: string, format: binary }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/drills:
    get:
      operationId: listDrills
      summary: The last drills of all marked targets, the newest first; for organisers
      responses:
        "200":
          description: The progress and score of each
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/DrillProgress" } }
        default: { $ref: "#/components/responses/Problem" }
    post:
      operationId: startDrill
      summary: Starts a drill from a scenario; for organisers
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DrillRequest" }
      responses:
        "200":
          description: Started, now or by an earlier identical request
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DrillProgress" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/drills/abort:
    post:
      operationId: abortDrill
      summary: Ends the drill that has this abort word; for anybody
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DrillAbortRequest" }
      responses:
        "200":
          description: The drill ends, and its changes are rolled back
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/standing-approvals:
    get:
      operationId: listStandingApprovals
      summary: The standing approvals that the member may view
      responses:
        "200":
          description: Those that wait for a grant come first
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/StandingApproval" } }
        default: { $ref: "#/components/responses/Problem" }
    post:
      operationId: requestStandingApproval
      summary: Asks for a standing approval
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/StandingRequest" }
      responses:
        "200":
          description: The request with its terms, which other members must grant
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StandingApproval" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/standing-approvals/{id}:
    get:
      operationId: showStandingApproval
      summary: One standing approval
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
      responses:
        "200":
          description: Its state, terms, scripts and recent uses
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StandingApproval" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/standing-approvals/{id}/grants:
    post:
      operationId: grantStandingApproval
      summary: Grants a standing approval as it was shown
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/GrantRequest" }
      responses:
        "200":
          description: Its new state, which is active once the quorum is reached
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StandingApproval" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/standing-approvals/{id}/revocation:
    post:
      operationId: revokeStandingApproval
      summary: Revokes a standing approval, or declines or withdraws its request
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/RevocationRequest" }
      responses:
        "200":
          description: The revoked standing approval
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StandingApproval" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/breakers:
    get:
      operationId: listBreakers
      summary: The open breakers, by target and runbook
      responses:
        "200":
          description: Why each opened, until when, how often it held alerts back, and the command that starts the runbook manually
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/Breaker" } }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/breakers/close:
    post:
      operationId: closeBreaker
      summary: Lets alerts start a runbook on a target again, and resets the count
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/CloseBreakerRequest" }
      responses:
        "200":
          description: Accepted, now or by an earlier identical request
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Answer" }
        default: { $ref: "#/components/responses/Problem" }
  /api/v1/alerts:
    get:
      operationId: listAlerts
      summary: Alerts of the last seven days with their outcomes, the newest first
      parameters:
        - { name: integration, in: query, schema: { type: string } }
        - { name: outcome, in: query, description: A prefix of the outcome., schema: { type: string } }
        - { name: name, in: query, description: A part of the alert's name., schema: { type: string } }
        - { name: limit, in: query, schema: { type: integer, default: 50, minimum: 1, maximum: 2000 } }
      responses:
        "200":
          description: One entry for all alerts with the same name and outcome
          headers:
            Tasuki-Left-Out:
              description: The number of omitted entries, if the list is truncated.
              schema: { type: integer }
          content:
            application/json:
              schema: { type: array, items: { $ref: "#/components/schemas/AlertEntry" } }
        default: { $ref: "#/components/responses/Problem" }
  /alerts/{integration}:
    post:
      summary: A webhook request from the integration's source, with its token or signature (docs/operate/alert-sources.md)
      security:
        - integration: []
      parameters:
        - { name: integration, in: path, required: true, schema: { type: string } }
      requestBody:
        required: true
        content:
          application/json:
            schema: { type: object }
      responses:
        "202":
          description: Temporal has accepted every run that could be started
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AlertAnswer" }
        default: { $ref: "#/components/responses/Problem" }
  /openapi.yml:
    get:
      operationId: getOpenApi
      summary: This page
      responses:
        "200":
          description: OpenAPI 3.1
          content:
            application/yaml:
              schema: { type: string }
        default: { $ref: "#/components/responses/Problem" }
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: A token of a user or client in tasuki.yml, an OIDC token, or a session; refused over plain HTTP from another machine.
    integration:
      type: http
      scheme: bearer
      description: The token of the integration in tasuki.yml.
  parameters:
    PaperFormat:
      name: format
      in: query
      schema: { type: string, enum: [json, markdown, pdf], default: json }
    PaperLanguage:
      name: language
      in: query
      description: By default that of tasuki.yml.
      schema: { type: string, enum: [en, ja] }
    PaperZone:
      name: zone
      in: query
      description: Such as Asia/Tokyo; by default that of tasuki.yml.
      schema: { type: string }
    Run:
      name: id
      in: path
      required: true
      description: The full id, or a prefix of its last part (at least 3 characters).
      schema: { type: string, examples: ["node-replace:prod-a:7f3ak29q5d", "7f3a"] }
  responses:
    Problem:
      description: What is wrong and what to do next
      headers:
        Retry-After:
          description: With 503, in seconds
          schema: { type: integer }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
  # OpenApiTest generates fields, types and enum values from the records when it is run with
  # -Dtasuki.write-docs=true. Write descriptions, limits and "required" here; it keeps them.
  schemas:
    Problem:
      type: object
      required: [type, title, status, detail, code, differences]
      properties:
        type: { type: string }
        title: { type: string }
        status: { type: integer }
        detail: { type: string }
        code: { type: string, pattern: "^TSK[0-9]{3}$" }
        differences: { type: array, description: "What differs between the approval request that was answered and the open one.", items: { type: string } }
        differenceTexts: { type: array, items: { $ref: "#/components/schemas/Text" } }
        detailText: { $ref: "#/components/schemas/Text" }
    RunState: { type: string, enum: [running, waiting, held, paused, undoing, done, no-action, handed-over, refused, failed, denied, aborted, terminated, timed-out] }
    SwitchRequest:
      type: object
      additionalProperties: false
      required: [action]
      description: "Exactly one of run, target, everything and failover."
      properties:
        action: { type: string, enum: [pause, resume] }
        run: { type: string, description: "The full id, or a prefix of its last part." }
        target: { type: string, description: "Name of a cluster or account." }
        everything: { type: boolean, default: false, description: "The kill switch. Resuming needs two users." }
        failover: { type: integer, format: int64, description: "Only to resume: confirms the failover with this version." }
        since: { type: string, format: date-time, description: "Only to resume: when the pause began that the user has seen. The request is refused if a later pause has taken its place." }
        reason: { type: string, maxLength: 1000, description: "Required to pause." }
        clickId: { $ref: "#/components/schemas/ClickId" }
    FreezeRequest:
      type: object
      additionalProperties: false
      required: [action, name]
      properties:
        action: { type: string, enum: [declare, lift] }
        name: { type: string, maxLength: 60 }
        targets: { type: array, items: { type: string } }
        environments: { type: array, items: { type: string }, description: "If this and targets are both empty, everything is frozen." }
        until: { type: string, format: date-time, description: "If omitted, the freeze lasts until it is lifted." }
        approvers: { type: array, items: { type: string }, description: "Groups that may let a held step pass." }
        reason: { type: string, maxLength: 1000, description: "Required to declare." }
        clickId: { $ref: "#/components/schemas/ClickId" }
    ShiftRequest:
      type: object
      additionalProperties: false
      required: [action, schedule]
      properties:
        action: { type: string, enum: [take, give-back] }
        schedule: { type: string }
        from: { type: string, format: date-time, description: "Only to take. If omitted or past, now." }
        until: { type: string, format: date-time, description: "Only to take; at most 14 days after from. If omitted, the next hand-over." }
        reason: { type: string, maxLength: 1000 }
        clickId: { $ref: "#/components/schemas/ClickId" }
    DrillRequest:
      type: object
      additionalProperties: false
      required: [scenario]
      properties:
        scenario: { type: string, description: "The text of its file." }
        clickId: { $ref: "#/components/schemas/ClickId" }
    DrillAbortRequest:
      type: object
      additionalProperties: false
      required: [word]
      properties:
        word: { type: string }
    DrillProgress:
      type: object
      properties:
        id: { type: string }
        scenario: { type: string }
        objective: { type: string }
        target: { type: string }
        organiser: { type: string }
        started: { type: string, format: date-time }
        until: { type: string, format: date-time }
        played: { type: integer }
        injects: { type: integer }
        incident: { type: string, description: "Empty before the first alert." }
        faults: { type: array, items: { type: string }, description: "Ids of runs." }
        ending: { type: object, additionalProperties: true, description: "Why it ended, and a detail." }
        score: { type: object, additionalProperties: true, description: "The total, and the items." }
        left: { type: array, items: { type: string }, description: "What could not be rolled back." }
        over: { type: boolean }
        leftTexts: { type: array, items: { $ref: "#/components/schemas/Text" } }
    SwitchesAnswer:
      type: object
      properties:
        lost: { type: boolean, description: "Temporal lost the record, and it could not be rebuilt completely; nothing is changed until two members resume everything." }
        paused:
          type: array
          items:
            type: object
            properties:
              scope: { type: string, enum: [run, target, everything] }
              name: { type: string }
              by: { type: string }
              reason: { type: string }
              since: { type: string, format: date-time }
              resumedBy: { type: array, items: { type: string } }
        freezes:
          type: array
          items:
            type: object
            properties:
              name: { type: string }
              when: { type: string }
              "on": { type: boolean }
              until: { type: string, format: date-time }
              places: { type: array, items: { type: string } }
              approvers: { type: array, items: { type: string } }
              reason: { type: string }
              by: { type: string }
    RunbookSummary:
      type: object
      properties:
        id: { type: string }
        title: { type: string }
        category: { type: string }
        owner: { type: string }
        risk: { type: string }
        alerts: { type: array, items: { type: string } }
    RunSummary:
      type: object
      properties:
        id: { type: string }
        runbook: { type: string }
        target: { type: string }
        state: { type: string }
        mode: { type: string }
        requester: { type: string }
        started: { type: string, format: date-time }
        ended: { type: string, format: date-time }
        now: { type: string }
        waitsFor: { type: string, enum: [people, lock, other], description: "Omitted if the run is not waiting." }
        lock: { type: string, description: "Key of the lock that it waits for." }
        verified: { type: boolean, description: "Of a run that is done: whether it was measured that the harm is gone. False means changed, not verified. Omitted if the runbook does not say." }
        openedBy: { type: string }
        caveat: { type: string }
    StartRequest:
      type: object
      additionalProperties: false
      required: [runbook]
      properties:
        runbook: { type: string }
        target: { type: string, description: "Optional if only one target is configured." }
        parameters: { type: object, additionalProperties: true }
        mode: { type: string, enum: [diagnose, dry-run, execute], default: dry-run }
        reason: { type: string, maxLength: 1000 }
        definition: { type: string, description: "Digest of the plan that was shown; the start is refused if the runbook has changed since." }
        incident: { type: string, maxLength: 100, description: "The incident that the run belongs to." }
        drill: { type: boolean, default: false, description: "Whether the run is a drill." }
    PlanAnswer:
      type: object
      properties:
        runbook: { type: string }
        title: { type: string }
        definitionDigest: { type: string }
        target: { $ref: "#/components/schemas/Target" }
        parameters: { type: object, additionalProperties: true }
        changes:
          type: array
          items:
            type: object
            properties:
              step: { type: string }
              title: { type: string }
              action: { type: string }
              risk: { type: string }
              gate: { type: string, description: "The approval request that comes before it." }
              undo: { type: string }
              undoText: { $ref: "#/components/schemas/Text" }
              when: { type: array, description: "The conditions without which it is not made, in words.", items: { type: string } }
              undoTitles: { type: array, description: "The titles of the steps that take it back.", items: { type: string } }
              ruledOut: { type: boolean, description: "Whether the parameters keep this run from making it." }
        steps:
          type: array
          description: "Everything that may run, as far as it is known, in the order of the file."
          items:
            type: object
            properties:
              depth: { type: integer }
              kind: { type: string }
              step: { type: string }
              title: { type: string }
              words: { type: array, items: { type: string } }
              when: { type: string }
              risk: { type: string }
              target: { type: string }
              gate: { type: string }
              undo: { type: string }
              noUndo: { type: string }
              calls: { type: string }
              locks: { type: array, items: { type: string } }
              guards: { type: array, items: { type: string } }
              noUndoText: { $ref: "#/components/schemas/Text" }
              whenInWords: { type: string }
        gates:
          type: array
          description: "The possible approval requests, and who may approve them."
          items:
            type: object
            properties:
              step: { type: string }
              ask: { type: string }
              risk: { type: string }
              target: { type: string }
              approvals: { type: array, description: "One entry for each approval, each by a different approver, with the groups that can give it.", items: { type: array, items: { type: string } } }
              people: { type: array, items: { type: string } }
              expires: { type: string, format: duration }
              forms: { type: array, items: { type: string } }
              nobody: { type: string, description: "Why nobody may approve it." }
              nobodyText: { $ref: "#/components/schemas/Text" }
        open: { type: array, description: "Other open runs on the same target.", items: { type: string } }
        settings:
          type: array
          items:
            type: object
            properties:
              runbook: { type: string }
              key: { type: string }
              value: { type: string }
              instead: { type: string }
              scope:
                type: object
                properties:
                  kind: { type: string }
                  name: { type: string }
        scripts:
          type: array
          items:
            type: object
            properties:
              title: { type: string }
              action: { type: string }
              input: { type: object, additionalProperties: true }
              facts: { type: object, additionalProperties: true }
    StartAnswer:
      type: object
      properties:
        id: { type: string }
        joined: { type: boolean }
        links: { $ref: "#/components/schemas/Links" }
        open: { type: array, description: "Other open runs on the same target.", items: { type: string } }
        warning: { type: string, description: "Why the run cannot go on for now, such as a journal that cannot be written." }
    Links:
      type: object
      properties:
        temporal: { type: string }
        api: { type: string }
        console: { type: string }
    Target:
      type: object
      required: [name, kind, account, region, environment, owner]
      properties:
        name: { type: string }
        kind: { type: string }
        account: { type: string }
        region: { type: string }
        environment: { type: string }
        owner: { type: string }
        pool: { type: string }
        id: { type: string }
        eks: { type: string }
    Person:
      type: object
      required: [name, groups]
      properties:
        name: { type: string }
        groups: { type: array, items: { type: string } }
    RunView:
      type: object
      required: [id, firstRunId, runbook, title, definitionDigest, target, requester, mode, reason, parameters, started, state, wrong, changes, now, questions, held, steps, notes, forms, locks, evidence, proposals, outputs, answers]
      properties:
        id: { type: string }
        firstRunId: { type: string }
        runbook: { type: string }
        title: { type: string }
        definitionDigest: { type: string }
        target: { $ref: "#/components/schemas/Target" }
        requester: { $ref: "#/components/schemas/Person" }
        mode: { type: string }
        reason: { type: string }
        parameters: { type: object, additionalProperties: true }
        alert: { type: object, additionalProperties: true }
        started: { type: string, format: date-time }
        ended: { type: string, format: date-time }
        state: { $ref: "#/components/schemas/RunState" }
        wrong: { type: string }
        changes: { type: array, items: { $ref: "#/components/schemas/RunChange" } }
        underWay: { type: array, items: { $ref: "#/components/schemas/RunChange" }, description: "Up to five changes that have begun and have no answer yet, so that `changes` lacks them. Omitted if there are none." }
        now: { type: string }
        questions: { type: array, items: { $ref: "#/components/schemas/RunQuestion" }, description: "The open approval requests." }
        held: { type: array, items: { $ref: "#/components/schemas/HeldStep" } }
        steps: { type: array, items: { $ref: "#/components/schemas/RunStep" } }
        notes: { type: array, items: { type: string } }
        forms: { type: array, items: { type: object, additionalProperties: true } }
        locks: { type: array, items: { type: object, additionalProperties: true } }
        evidence: { type: array, items: { type: object, additionalProperties: true } }
        proposals: { type: array, items: { type: object, additionalProperties: true } }
        outputs: { type: object, additionalProperties: true }
        bundle: { type: string }
        triage:
          type: object
          description: "Present for a diagnosis that the triage of an incident has started."
          properties:
            run: { type: string }
            shortened: { type: array, items: { type: string }, description: "Durations that hold only for this diagnosis. To execute it, leave out the parameters with these values." }
        answers: { type: array, items: { type: object, additionalProperties: true } }
        wrongText: { $ref: "#/components/schemas/Text" }
        nowText: { $ref: "#/components/schemas/Text" }
        noteTexts: { type: array, items: { $ref: "#/components/schemas/Text" } }
        agent: { type: string }
        drill: { type: boolean, description: "Present, and true, for a run that belongs to a drill." }
        verified: { type: boolean, description: "Of a run that is done: whether it was measured that the harm is gone. False means changed, not verified. Omitted if the runbook does not say." }
        finding: { $ref: "#/components/schemas/RunFinding" }
        fix: { type: string }
        origin: { $ref: "#/components/schemas/FixOrigin" }
        unavailable:
          type: array
          items:
            type: object
            properties:
              runbook: { type: string }
              reason: { type: string }
              reasonText: { $ref: "#/components/schemas/Text" }
              remedy: { type: string }
        caveat: { type: string }
        loops:
          type: array
          items:
            type: object
            properties:
              path: { type: string }
              title: { type: string }
              total: { type: integer }
              counts: { type: object, additionalProperties: { type: integer } }
              groups:
                type: array
                items:
                  type: object
                  properties:
                    state: { type: string, enum: [unknown, failed, unreachable, skipped, running, undone, done, waiting] }
                    count: { type: integer }
                    path: { type: string }
                    names: { type: array, items: { type: string } }
                    detail: { type: string }
                    detailText: { $ref: "#/components/schemas/Text" }
              items:
                type: array
                items:
                  type: object
                  properties:
                    path: { type: string }
                    name: { type: string }
                    state: { type: string, enum: [unknown, failed, unreachable, skipped, running, undone, done, waiting] }
                    detail: { type: string }
                    detailText: { $ref: "#/components/schemas/Text" }
              more: { type: boolean }
        leftOut:
          type: object
          properties:
            steps: { type: integer }
            held: { type: integer }
            covered: { type: integer }
            undoable: { type: integer }
            staying: { type: integer }
            undone: { type: integer }
        previews:
          type: array
          items:
            type: object
            properties:
              path: { type: string }
              preview:
                type: object
                properties:
                  summary: { type: string }
                  added: { type: integer, format: int64 }
                  changed: { type: integer, format: int64 }
                  destroyed: { type: integer, format: int64 }
                  losses: { type: array, items: { type: string } }
                  moreLosses: { type: integer, format: int64 }
                  nothing: { type: boolean }
                  forecast: { type: boolean }
                  text: { type: string }
                  truncated: { type: boolean }
                  whole: { type: string }
                  file: { type: string }
        timed:
          type: object
          properties:
            path: { type: string }
            revision: { type: integer }
            what: { type: string }
            until: { type: string, format: date-time }
            latest: { type: string, format: date-time }
            length: { type: string, format: duration }
    RunChange:
      type: object
      required: [path, action, what, certain, undo, approvedBy, at]
      properties:
        path: { type: string }
        action: { type: string }
        what: { type: string }
        certain: { type: boolean }
        undo: { type: string }
        approvedBy: { type: array, items: { type: string } }
        at: { type: string, format: date-time }
        cleanUp: { type: object, description: "The finally step that ends this change, with its title as what, and whether it is done", additionalProperties: true }
        effects: { type: array, items: { type: string } }
        effectTexts: { type: array, items: { $ref: "#/components/schemas/Text" } }
        tries:
          type: array
          items:
            type: object
            properties:
              at: { type: string, format: date-time }
              "on": { type: array, items: { type: string } }
              outcome: { type: string }
              undo: { type: string, enum: [none, registered, running, undone, debt] }
    RunQuestion:
      type: object
      required: [gate, revision, digest, ask, risk, steps, approvals, approved, differences, asked, expires, reminders, escalated, confirm, asides, excluded, missing]
      properties:
        gate: { type: string }
        revision: { type: integer }
        digest: { type: string }
        ask: { type: string }
        risk: { type: string }
        steps: { type: array, items: { type: object, additionalProperties: true } }
        approvals: { type: array, items: { type: array, items: { type: string } } }
        approved: { type: array, items: { type: string } }
        missing: { type: array, items: { type: array, items: { type: string } }, description: "The approvals that are still needed, each with the groups that can give it." }
        differences: { type: array, items: { type: string } }
        asked: { type: string, format: date-time }
        expires: { type: string, format: date-time }
        reminders: { type: integer }
        escalated: { type: boolean }
        confirm: { type: string }
        asides: { type: array, items: { type: object, additionalProperties: true } }
        excluded: { type: array, items: { type: object, additionalProperties: true } }
        differenceTexts: { type: array, items: { $ref: "#/components/schemas/Text" } }
        loops:
          type: array
          items:
            type: object
            properties:
              path: { type: string }
              items: { type: integer }
              waves: { type: array, items: { type: integer } }
              atOnce: { type: integer }
              stopAfter: { type: integer }
              tolerate: { type: integer }
              groups:
                type: array
                items:
                  type: object
                  properties:
                    state: { type: string, enum: [unknown, failed, unreachable, skipped, running, undone, done, waiting] }
                    count: { type: integer }
                    path: { type: string }
                    names: { type: array, items: { type: string } }
                    detail: { type: string }
                    detailText: { $ref: "#/components/schemas/Text" }
              others: { type: integer }
              earlier: { type: string }
              earlierText: { $ref: "#/components/schemas/Text" }
              uncounted: { type: array, items: { type: string } }
              repeats: { type: string }
        window:
          type: object
          properties:
            longest: { type: string, format: duration }
            standstill: { type: string, format: duration }
        bound:
          type: array
          items:
            type: object
            properties:
              kind: { type: string }
              name: { type: string }
              target: { type: string }
              host: { type: string }
              value: { type: string }
        time:
          type: object
          properties:
            length: { type: string, format: duration }
            longest: { type: string, format: duration }
            wayBack: { type: array, items: { type: string } }
            wayBackTexts: { type: array, items: { $ref: "#/components/schemas/Text" } }
    HeldStep:
      type: object
      required: [path, revision, why, code, unknown, ways, since, action, input, changeable, needed, proof]
      properties:
        path: { type: string }
        revision: { type: integer }
        why: { type: string }
        code: { type: string }
        unknown: { type: boolean }
        ways: { type: array, items: { type: string } }
        since: { type: string, format: date-time }
        action: { type: string }
        input: { type: object, additionalProperties: true }
        changeable: { type: array, items: { type: string } }
        needed: { type: array, items: { type: string } }
        proof: { type: boolean }
        whyText: { $ref: "#/components/schemas/Text" }
        retry:
          type: object
          properties:
            kind: { type: string }
            repeats: { type: array, items: { type: string } }
        previews:
          type: array
          items:
            type: object
            properties:
              way: { type: string }
              says: { type: string }
              saysText: { $ref: "#/components/schemas/Text" }
    RunStep:
      type: object
      required: [path, depth, kind, title, action, state, detail, attempts]
      properties:
        path: { type: string }
        depth: { type: integer }
        kind: { type: string }
        title: { type: string }
        action: { type: string }
        state: { type: string }
        detail: { type: string }
        attempts: { type: integer }
        started: { type: string, format: date-time }
        ended: { type: string, format: date-time }
        detailText: { $ref: "#/components/schemas/Text" }
        link: { type: string }
        omitted: { type: string, enum: [not-taken, not-configured] }
    RunStateChange:
      type: object
      description: "The body of a call-back, signed as Standard Webhooks says. The state is a RunState."
      required: [run, runbook, target, mode, state, sequence, at, ended, links]
      properties:
        run: { type: string }
        runbook: { type: string }
        target: { type: string }
        mode: { type: string }
        state: { type: string }
        sequence: { type: integer }
        at: { type: string, format: date-time }
        ended: { type: boolean }
        links: { $ref: "#/components/schemas/Links" }
        caveat: { type: string }
    IncidentSeverity: { type: string, enum: [SEV1, SEV2, SEV3, SEV4] }
    IncidentPhase: { type: string, enum: [investigating, identified, mitigating, monitoring, resolved, closed] }
    OpenIncidentRequest:
      type: object
      additionalProperties: false
      required: [opening]
      properties:
        opening: { $ref: "#/components/schemas/IncidentOpening" }
        clickId: { $ref: "#/components/schemas/ClickId" }
    IncidentOpening:
      type: object
      additionalProperties: false
      required: [title, severity]
      properties:
        title: { type: string, maxLength: 300 }
        service: { type: string }
        targets: { type: array, items: { type: string } }
        severity: { $ref: "#/components/schemas/IncidentSeverity" }
        why: { type: string }
        security: { type: boolean, description: "Also pages the CSIRT." }
        restrictedTo: { type: string, description: "The only group that sees it." }
        drill: { type: boolean }
        detected: { type: string, format: date-time }
    IncidentRequest:
      type: object
      additionalProperties: false
      required: [command]
      properties:
        command: { $ref: "#/components/schemas/IncidentCommand" }
        clickId: { $ref: "#/components/schemas/ClickId" }
    IncidentCommand:
      type: object
      additionalProperties: false
      required: [type]
      description: "Each field names the types that take it; no other type does. The type news is a status update, call a page, and todo an action item."
      properties:
        type: { type: string, enum: [acknowledge, news, severity, phase, hand-over, take, deputy, call, fact, attach, link, join, todo, todo-ticket, todo-done, field, aware, reported, waive, settle, close, sign] }
        text: { type: string, description: "news, phase, take, call, fact, todo-done, field, aware" }
        outside: { type: boolean, description: news }
        severity: { description: severity, $ref: "#/components/schemas/IncidentSeverity" }
        phase: { description: phase, $ref: "#/components/schemas/IncidentPhase" }
        reason: { type: string, description: "severity, waive, close" }
        to: { type: string, description: hand-over }
        situation: { type: string, description: hand-over }
        hypothesis: { type: string, description: hand-over }
        next: { type: string, description: hand-over }
        nextAt: { type: string, format: date-time, description: hand-over }
        person: { type: string, description: deputy }
        who: { type: string, description: call }
        at: { type: string, format: date-time, description: fact }
        title: { type: string, description: attach }
        reference: { type: string, description: attach }
        name: { type: string, description: "link, field" }
        address: { type: string, description: link }
        run: { type: string, description: join }
        what: { type: string, description: todo }
        owner: { type: string, description: todo }
        due: { type: string, format: date-time, description: todo }
        ticket: { type: string, description: "todo, todo-ticket" }
        number: { type: integer, description: "todo-ticket, todo-done" }
        trigger: { type: string, description: aware }
        since: { type: string, format: date-time, description: aware }
        duty: { type: string, description: "reported, waive" }
        proof: { type: string, description: "reported, settle" }
        obstacle: { type: string, description: settle }
        revision: { type: integer, description: sign }
    Incident:
      type: object
      required: [id, opening, opened, severity, phase, revision]
      properties:
        id: { type: string }
        opening: { $ref: "#/components/schemas/IncidentOpening" }
        openedBy: { type: string }
        opened: { type: string, format: date-time }
        severity: { $ref: "#/components/schemas/IncidentSeverity" }
        severitySince: { type: string, format: date-time }
        rule: { type: object, description: "The row of severities in tasuki.yml that holds now." }
        phase: { $ref: "#/components/schemas/IncidentPhase" }
        phaseSince: { type: string, format: date-time }
        commander: { $ref: "#/components/schemas/IncidentSaid" }
        unconfirmed: { type: boolean, description: "True until somebody acknowledges. Until then, commander is who is being paged." }
        deputy: { type: string }
        handOver: { $ref: "#/components/schemas/IncidentOffer" }
        calls: { type: array, items: { $ref: "#/components/schemas/IncidentCall" }, description: "The open pages." }
        news: { $ref: "#/components/schemas/IncidentSaid" }
        newsDue: { type: string, format: date-time, description: "When the next status update is due." }
        outsideNewsDue: { type: string, format: date-time, description: "When the next customer update is due." }
        channel: { type: string }
        links: { type: object, additionalProperties: { type: string } }
        runs: { type: array, items: { $ref: "#/components/schemas/IncidentRun" } }
        fields: { type: object, additionalProperties: { type: string } }
        prevention: { type: array, items: { $ref: "#/components/schemas/IncidentTodo" }, description: "The action items." }
        duties: { type: array, items: { $ref: "#/components/schemas/IncidentDuty" }, description: "The regulatory notifications." }
        obstacles: { type: array, items: { $ref: "#/components/schemas/IncidentObstacle" } }
        closed: { $ref: "#/components/schemas/IncidentSaid" }
        signature: { $ref: "#/components/schemas/IncidentSignature" }
        revision: { type: integer, description: "Number of the last entry of the log." }
        log: { type: array, items: { $ref: "#/components/schemas/IncidentEntry" } }
    IncidentSaid:
      type: object
      properties:
        by: { type: string }
        at: { type: string, format: date-time }
        text: { type: string }
    IncidentOffer:
      type: object
      properties:
        to: { type: array, items: { type: string } }
        why: { type: string, enum: [offered, silent, too-long] }
        at: { type: string, format: date-time }
        situation: { type: string }
        hypothesis: { type: string }
        next: { type: string }
        nextAt: { type: string, format: date-time }
    IncidentCall:
      type: object
      properties:
        id: { type: string }
        to: { type: array, items: { type: string } }
        since: { type: string, format: date-time }
        round: { type: integer }
        again: { type: string, format: date-time }
    IncidentRun:
      type: object
      properties:
        id: { type: string }
        runbook: { type: string }
        title: { type: string }
        target: { type: string }
        mode: { type: string }
        requester: { type: string }
        started: { type: string, format: date-time }
        ended: { type: string, format: date-time }
        state: { type: string, description: "That of a run, starting, or gone." }
        now: { type: string }
        unattended: { type: boolean, description: "True for a diagnosis that a triage, an alert or a schedule has started." }
        verified: { type: boolean, description: "Of a run that is done: whether it was measured that the harm is gone. False means changed, not verified. Omitted if the runbook does not say." }
        waits: { type: array, items: { type: object } }
        changes: { type: array, items: { $ref: "#/components/schemas/RunChange" } }
        answers: { type: array, items: { type: object } }
        evidence: { type: array, items: { type: object } }
        nowText: { $ref: "#/components/schemas/Text" }
        finding:
          type: object
          properties:
            object: { type: string }
            cause: { $ref: "#/components/schemas/FindingText" }
            series: { $ref: "#/components/schemas/FindingSeries" }
            recovery: { $ref: "#/components/schemas/FindingText" }
        stepTitles: { type: object, additionalProperties: { $ref: "#/components/schemas/Text" } }
        caveat: { type: string }
    IncidentTodo:
      type: object
      properties:
        number: { type: integer }
        what: { type: string }
        owner: { type: string }
        due: { type: string, format: date-time }
        ticket: { type: string }
        added: { type: string, format: date-time }
        done: { $ref: "#/components/schemas/IncidentSaid" }
    IncidentDuty:
      type: object
      properties:
        duty: { type: object, description: "Its name, trigger, recipient, time and owner." }
        known: { type: string, format: date-time }
        deadline: { type: string, format: date-time }
        answered: { $ref: "#/components/schemas/IncidentSaid" }
        waived: { type: boolean }
    IncidentObstacle:
      type: object
      properties:
        id: { type: string }
        cause: { type: string, enum: [run, debt, leftover, duty], description: "An open run, a failed rollback (debt), a cleanup item (leftover) or a regulatory notification (duty)." }
        run: { type: string }
        text: { type: string }
    IncidentSignature:
      type: object
      properties:
        by: { type: string }
        at: { type: string, format: date-time }
        revision: { type: integer }
        digest: { type: string }
        layout: { type: integer }
    IncidentEntry:
      type: object
      properties:
        number: { type: integer }
        at: { type: string, format: date-time }
        kind: { type: string }
        by: { type: string }
        subject: { type: string }
        text: { type: string }
        detail: { $ref: "#/components/schemas/Text" }
    ScheduleSummary:
      type: object
      required: [id, runbook, target, start, cron, zone, state, note, skipped, missed]
      properties:
        id: { type: string }
        runbook: { type: string }
        target: { type: string }
        start: { type: string }
        cron: { type: string }
        zone: { type: string }
        state: { type: string, enum: [active, paused, pending, refused] }
        note: { type: string }
        next: { type: string, format: date-time }
        skipped: { type: integer }
        missed: { type: integer }
        noteText: { $ref: "#/components/schemas/Text" }
        results: { type: array, items: { $ref: "#/components/schemas/ScheduleResult" } }
        lastSuccess: { type: string, format: date-time }
        problem: { $ref: "#/components/schemas/ScheduleResult" }
        failures: { type: integer, format: int64 }
        outlook: { $ref: "#/components/schemas/ScheduleOutlook" }
    ScheduleRequest:
      type: object
      additionalProperties: false
      required: [id, paused, reason]
      properties:
        id: { type: string }
        paused: { type: boolean }
        reason: { type: string, maxLength: 400 }
        seen: { type: string, description: "Only to resume: the note of the pause that the user has seen. The request is refused if the schedule has another." }
    ReadinessReport:
      type: object
      description: "The numbers count pairs of runbook and target."
      required: [night, planned, checked, tried, failing, findings]
      properties:
        night: { type: string, format: date-time }
        planned: { type: integer }
        checked: { type: integer }
        tried: { type: integer }
        failing: { type: integer }
        findings: { type: array, items: { $ref: "#/components/schemas/Obstacle" } }
    Obstacle:
      type: object
      required: [runbook, target, why]
      properties:
        runbook: { type: string }
        target: { type: string }
        why: { type: string }
        run: { type: string }
    LoginIssuer:
      type: object
      required: [name, url, clientId]
      properties:
        name: { type: string }
        url: { type: string }
        clientId: { type: string }
        publicClientSecret: { type: string }
        scope: { type: string }
    SessionAnswer:
      type: object
      required: [token, person, expires]
      properties:
        token: { type: string }
        person: { type: string }
        expires: { type: string, format: date-time }
    RunPage:
      type: object
      properties:
        view: { $ref: "#/components/schemas/RunView" }
        links: { $ref: "#/components/schemas/Links" }
        yours: { type: array, description: "Gates that the caller may decide now.", items: { type: string } }
        scriptOutput: { type: boolean }
        files: { type: boolean }
    DecisionRequest:
      type: object
      additionalProperties: false
      required: [gate, revision, digest, verdict]
      properties:
        gate: { type: string }
        revision: { type: integer, minimum: 1 }
        digest: { type: string, description: "The full digest, or at least 8 of its hexadecimal digits." }
        verdict: { type: string, enum: [approve, deny] }
        reason: { type: string, maxLength: 1000 }
        confirmation: { type: string, maxLength: 255, description: "The name of the target. Required if the approval request has confirm." }
        breakGlass: { type: boolean, default: false, description: "Approves alone. Needs a reason, and is reviewed by another user." }
        clickId: { $ref: "#/components/schemas/ClickId" }
    AnswerRequest:
      type: object
      additionalProperties: false
      required: [step, revision]
      properties:
        step: { type: string }
        revision: { type: integer, minimum: 1 }
        fields: { type: object, additionalProperties: true, description: "Name to value; text as it is typed is read as the field's type." }
        ticked: { type: array, items: { type: integer, minimum: 1 }, description: "Numbers of the checklist's items that are done; all of them are needed." }
        clickId: { $ref: "#/components/schemas/ClickId" }
    CommandRequest:
      type: object
      additionalProperties: false
      required: [wayOn]
      properties:
        step: { type: string, description: "Empty only to abort the whole run." }
        revision: { type: integer, description: "How often the step was held; 0 for the whole run." }
        wayOn: { type: string, enum: [retry, skip, done, undo, abort, pass, accept, close, skip-item, retry-failed, extend, end-now], description: "undo rolls back the changes and ends the run as failed; abort ends it as aborted; close ends a held run without undoing anything, unless the outcome of a step is unknown. extend and end-now take the path and the revision of the run's timed change." }
        undo: { type: boolean, default: false, description: "Only for abort; rolls back the changes first, where possible." }
        reason: { type: string, maxLength: 1000 }
        clickId: { $ref: "#/components/schemas/ClickId" }
        fields: { type: object, additionalProperties: true, description: "For retry: inputs that change, name to value. For done: fields of the answer that later steps read. For extend: by, a duration such as 30m. Text as it is typed is read as the type." }
        proof: { type: string, maxLength: 300, description: "For done: evidence, such as a ticket or a URL. Required unless the outcome of the step was unknown." }
    TemporaryMeasure:
      type: object
      properties:
        what: { type: string, description: "What is temporary, in the language of the run." }
        target: { type: string }
        since: { type: string, format: date-time, description: "When the run was started." }
        owner: { type: string, description: "The group that owns the target, or else the runbook." }
        requester: { type: string }
        run: { type: string }
        runbook: { type: string }
        state: { type: string }
        now: { type: string, description: "What the run does or waits for." }
        nowText: { $ref: "#/components/schemas/Text" }
    LockSummary:
      type: object
      properties:
        key: { type: string }
        holder: { $ref: "#/components/schemas/LockStanding" }
        with: { type: array, items: { $ref: "#/components/schemas/LockStanding" }, description: "Runs that the holder waits for; they have it too." }
        queue: { type: array, items: { $ref: "#/components/schemas/LockStanding" }, description: "In the order in which they asked." }
        settled: { type: string, format: date-time, description: "No run gets the lock before this time, because a request of a terminated or lost run may still take effect." }
    LockStanding:
      type: object
      properties:
        run: { type: string }
        runbook: { type: string }
        since: { type: string, format: date-time }
        now: { type: string, description: "What the holder does or waits for." }
        nowText: { $ref: "#/components/schemas/Text" }
    StandingApproval:
      type: object
      properties:
        digest: { type: string, description: "Of the request and its revision. A grant sends it back." }
        revision: { type: integer, description: "Rises with each suspension." }
        id: { type: string }
        runbook: { type: string }
        target: { type: string }
        state: { type: string, enum: [waiting, suspended, lapsed, active, outdated, expired, revoked, replaced] }
        says: { type: string }
        saysText: { $ref: "#/components/schemas/Text" }
        requester: { type: string }
        reason: { type: string }
        until: { type: string, format: date-time }
        sections:
          type: array
          items:
            type: object
            properties:
              title: { type: string }
              titleText: { $ref: "#/components/schemas/Text" }
              lines: { type: array, items: { type: string } }
              lineTexts: { type: array, items: { $ref: "#/components/schemas/Text" } }
        scripts: { type: array, items: { type: string } }
        timesUsed: { type: integer }
        uses:
          type: array
          items:
            type: object
            properties:
              run: { type: string }
              at: { type: string, format: date-time }
              result: { type: string }
        mayGrant: { type: boolean }
        mayRevoke: { type: boolean }
    StandingRequest:
      type: object
      description: "A bound is a list such as a,b, a range such as 1..5, or * for any value."
      required: [from, reason]
      properties:
        from: { type: string, description: "A runbook, a run that has succeeded, or an earlier standing approval. Its values are the defaults." }
        integration: { type: string, description: "The integration whose alerts start the runs. Without one, the runbook's schedule starts them." }
        alerts: { type: string, description: "The bound for the names of those alerts." }
        parameters: { type: object, description: "Bounds by parameter. The other parameters are fixed.", additionalProperties: { type: string } }
        inputs: { type: object, description: "Bounds for the inputs of every change, by name.", additionalProperties: { type: string } }
        losses: { type: array, description: "The accepted kinds of loss: local-data, unmanaged-pods, pruned-objects, field-ownership, serving-pods, or none.", items: { type: string } }
        until: { type: string, description: "By default, as late as the policy allows.", format: date-time }
        clickId: { $ref: "#/components/schemas/ClickId" }
        target: { type: string }
        mostObjects: { type: integer }
        usesPerDay: { type: integer }
        reason: { type: string }
    GrantRequest: { type: object, required: [revision, digest] }
    RevocationRequest: { type: object, required: [reason] }
    Breaker:
      type: object
      properties:
        target: { type: string }
        runbook: { type: string }
        kind: { type: string, enum: [storm, loop], description: "After too many runs within an hour, or where the runbook seems to trigger itself." }
        opened: { type: string, format: date-time }
        until: { type: string, format: date-time, description: "Omitted if it must be closed manually." }
        count: { type: integer, description: "How many runs led to it, within an hour or in a row." }
        runs: { type: array, items: { type: string }, description: "Ids of the last of them, at most 10." }
        alert: { type: string, description: "The last alert that was held back." }
        command: { type: string, description: "The command that starts that run manually." }
        heldBack: { type: integer, description: "How often alerts were held back, at least." }
        told: { type: string, format: date-time }
        cooldown: { type: string, format: duration }
    TemporalPayloads:
      type: object
      properties:
        payloads: { type: array, items: { $ref: "#/components/schemas/TemporalPayload" } }
    TemporalPayload:
      type: object
      properties:
        metadata: { type: object, additionalProperties: { type: string }, description: "Values in base64." }
        data: { type: string, description: "In base64." }
    ClickId: { type: string, pattern: "^[!-~]{1,200}$", description: "An idempotency key that the caller chooses. Requests with the same key count once." }
    Answer:
      type: object
      properties:
        counted: { type: boolean }
        message: { type: string }
        messageText: { $ref: "#/components/schemas/Text" }
    AlertEntry:
      type: object
      required: [what, count, first, last, message]
      properties:
        what: { $ref: "#/components/schemas/AlertCase" }
        count: { type: integer, format: int64 }
        first: { type: string, format: date-time }
        last: { type: string, format: date-time }
        message: { type: string }
        messageText: { $ref: "#/components/schemas/Text" }
    AlertCase:
      type: object
      properties:
        integration: { type: string }
        alert: { type: string }
        severity: { type: string }
        outcome: { type: string }
        runbook: { type: string }
        target: { type: string }
        run: { type: string }
    AlertAnswer:
      type: object
      properties:
        runs:
          type: array
          items:
            type: object
            properties:
              id: { type: string }
              state: { type: string, enum: [started, joined, proposed] }
        heldBack:
          type: array
          description: "Runs that are only proposed to responders, once for all alerts of the runbook and target; omitted if nothing is."
          items:
            type: object
            properties:
              runbook: { type: string }
              target: { type: string }
              code: { type: string, enum: [TSK336, TSK337] }
              message: { type: string }
              until: { type: string, format: date-time, description: "Omitted if the breaker must be closed manually." }
              command: { type: string, description: "The command that starts the run manually." }
        moreNotStarted: { type: integer, description: "How many more there are than the 100 that notStarted lists; omitted if it lists all." }
        notStarted:
          type: array
          description: "Alerts that a runbook answers, or that cannot be read, and for which nothing could be started; omitted if there is none."
          items:
            type: object
            properties:
              alert: { type: string }
              runbook: { type: string }
              code: { type: string }
              message: { type: string }
    ReviewRequest:
      type: object
      additionalProperties: false
      required: [note]
      properties:
        note: { type: string, minLength: 1, maxLength: 1000 }
        clickId: { $ref: "#/components/schemas/ClickId" }
    TakeLockRequest:
      type: object
      additionalProperties: false
      required: [key, reason]
      properties:
        key: { type: string, minLength: 1, description: "With the target in front, such as prod-a/nodes." }
        reason: { type: string, minLength: 1, maxLength: 1000 }
        clickId: { $ref: "#/components/schemas/ClickId" }
    CloseBreakerRequest:
      type: object
      additionalProperties: false
      required: [runbook, target, reason]
      properties:
        runbook: { type: string, minLength: 1 }
        target: { type: string, minLength: 1, description: "Name of the cluster or account; none for a runbook without a target." }
        reason: { type: string, minLength: 1, maxLength: 1000 }
        clickId: { $ref: "#/components/schemas/ClickId" }
    Text: { description: "Used by Tasuki to translate the field next to it: a literal string, or a key with its arguments. Programs should read that field." }
    OnCall:
      type: object
      properties:
        schedule: { type: string }
        primary: { type: array, items: { type: string } }
        backup: { type: array, items: { type: string } }
        until: { type: string, format: date-time }
        takeovers:
          type: array
          items:
            type: object
            properties:
              who: { type: string }
              from: { type: string, format: date-time }
              until: { type: string, format: date-time }
        problems: { type: array, items: { type: string } }
        problemTexts: { type: array, items: { $ref: "#/components/schemas/Text" } }
    SignInLink:
      type: object
      properties:
        url: { type: string }
        person: { type: string }
        expires: { type: string, format: date-time }
    Failure:
      type: object
      properties:
        run: { $ref: "#/components/schemas/RunSummary" }
        title: { type: string }
        environment: { type: string }
        since: { type: string, format: date-time }
        alerts: { type: array, items: { type: string } }
        object: { type: string }
        harm: { type: string }
        cause: { type: string }
        fixes: { type: array, items: { $ref: "#/components/schemas/FixOffer" } }
        fixRun: { $ref: "#/components/schemas/RunSummary" }
        headline: { type: string }
        alertCounts: { type: array, items: { $ref: "#/components/schemas/AlertCount" } }
        basis: { type: string }
    FailureList:
      type: object
      properties:
        failures: { type: array, items: { $ref: "#/components/schemas/Failure" } }
        cut: { type: boolean }
        unheard: { type: array, items: { type: string } }
        schedules: { type: array, items: { $ref: "#/components/schemas/ScheduleSummary" } }
    FindingSeries:
      type: object
      properties:
        signal: { type: string }
        unit: { type: string }
        object: { type: string }
        title: { $ref: "#/components/schemas/FindingText" }
        since: { type: string, format: date-time }
        usual: { type: number }
        points:
          type: array
          items:
            type: object
            properties:
              at: { type: string, format: date-time }
              value: { type: number }
    FindingText:
      type: object
      properties:
        en: { type: string }
        ja: { type: string }
    FixAnswer:
      type: object
      properties:
        request: { $ref: "#/components/schemas/StartRequest" }
        started: { $ref: "#/components/schemas/StartAnswer" }
    FixOffer:
      type: object
      properties:
        number: { type: integer }
        runbook: { type: string }
        parameters: { type: object, additionalProperties: true }
        title: { type: string }
        unavailable: { type: string }
        remedy: { type: string }
    FixOrigin:
      type: object
      properties:
        diagnosis: { type: string }
        finding: { type: string }
        openedBy: { $ref: "#/components/schemas/Person" }
        parts: { $ref: "#/components/schemas/RunFinding" }
    RunFinding:
      type: object
      properties:
        at: { type: string, format: date-time }
        texts: { type: array, items: { $ref: "#/components/schemas/FindingText" } }
        harm: { $ref: "#/components/schemas/FindingText" }
        causes:
          type: array
          items:
            type: object
            properties:
              kind: { type: string }
              namespace: { type: string }
              object: { type: string }
              pod: { type: string }
              container: { type: string }
              summary: { $ref: "#/components/schemas/FindingText" }
              evidence: { type: array, items: { $ref: "#/components/schemas/FindingText" } }
              fix: { $ref: "#/components/schemas/FindingText" }
              before: { type: string }
              after: { type: string }
              basis: { $ref: "#/components/schemas/FindingText" }
        route: { type: array, items: { type: string } }
        changes:
          type: array
          items:
            type: object
            properties:
              at: { type: string, format: date-time }
              object: { type: string }
              by: { type: string }
              field: { type: string }
              before: { type: string }
              after: { type: string }
        series: { type: array, items: { $ref: "#/components/schemas/FindingSeries" } }
        leads: { type: array, items: { $ref: "#/components/schemas/FindingText" } }
        unchecked: { type: array, items: { $ref: "#/components/schemas/FindingText" } }
        recovery:
          type: object
          properties:
            gone: { type: boolean }
            summary: { $ref: "#/components/schemas/FindingText" }
            series: { $ref: "#/components/schemas/FindingSeries" }
        remark: { $ref: "#/components/schemas/Text" }
    ScriptLog:
      type: object
      properties:
        id: { type: string }
        step: { type: string }
        place: { type: string }
        started: { type: string, format: date-time }
        ended: { type: boolean }
        withheld: { type: string, enum: [secret-output, secret-changed] }
        stdoutBytes: { type: integer, format: int64 }
        stderrBytes: { type: integer, format: int64 }
        lines:
          type: array
          items:
            type: object
            properties:
              number: { type: integer, format: int64 }
              channel: { type: string, enum: [stdout, stderr] }
              text: { type: string }
    ReloadAnswer:
      type: object
      properties:
        runbooks: { $ref: "#/components/schemas/ReloadChanges" }
        files: { $ref: "#/components/schemas/ReloadChanges" }
        origin: { type: string }
        notes: { type: array, items: { type: string } }
        noteTexts: { type: array, items: { $ref: "#/components/schemas/Text" } }
    ReloadChanges:
      type: object
      properties:
        added: { type: array, items: { type: string } }
        changed: { type: array, items: { type: string } }
        removed: { type: array, items: { type: string } }
    AlertCount:
      type: object
      properties:
        name: { type: string }
        count: { type: integer }
        run: { type: string }
    ScheduleResult:
      type: object
      description: "The state is that of the run, or check-failed, incomplete, unverified, fault-found, lost, skipped, missed or not-started. The last three have no run, and count the starts in a row."
      properties:
        at: { type: string, format: date-time }
        state: { type: string }
        run: { type: string }
        count: { type: integer, format: int64 }
        message: { type: string }
        messageText: { $ref: "#/components/schemas/Text" }
    DelayedStart:
      type: object
      properties:
        id: { type: string }
        run: { type: string }
        runbook: { type: string }
        target: { $ref: "#/components/schemas/Target" }
        mode: { type: string }
        parameters: { type: object, additionalProperties: true }
        reason: { type: string }
        requester: { type: string }
        at: { type: string, format: date-time }
        state: { type: string, enum: [waiting, started, cancelled, not-started] }
        message: { type: string }
        messageText: { $ref: "#/components/schemas/Text" }
    DelayedStartRequest:
      type: object
      properties:
        start: { $ref: "#/components/schemas/StartRequest" }
        at: { type: string, format: date-time }
    RepeatedStart:
      type: object
      properties:
        of: { type: string }
        request: { $ref: "#/components/schemas/StartRequest" }
        runbookChanged: { type: boolean }
        leftOut: { type: array, items: { type: string } }
    RunFile:
      type: object
      properties:
        id: { type: string }
        step: { type: string, description: "The step whose script has returned it; empty for a parameter." }
        place: { type: string }
        field: { type: string, description: "The name of the output or the parameter." }
        name: { type: string }
        size: { type: integer, format: int64 }
        digest: { type: string }
        secret: { type: boolean, description: "If true, it cannot be downloaded, and is deleted when its run ends." }
    UploadAnswer:
      type: object
      properties:
        reference: { type: string }
        name: { type: string }
        size: { type: integer, format: int64 }
        digest: { type: string }
    ScheduleOutlook:
      type: object
      properties:
        needsAttention: { type: boolean }
        message: { type: string }
        messageText: { $ref: "#/components/schemas/Text" }
    OneOffCall:
      type: object
      properties:
        step: { type: string }
        title: { type: string }
        action: { type: string }
        risk: { type: string }
        input: { type: object, additionalProperties: true }
    OneOffPlan:
      type: object
      properties:
        digest: { type: string }
        reason: { type: string }
        incident: { type: string }
        calls: { type: array, items: { $ref: "#/components/schemas/OneOffCall" } }
        notes: { type: array, items: { $ref: "#/components/schemas/Text" } }
        plan: { $ref: "#/components/schemas/PlanAnswer" }
    OneOffRequest:
      type: object
      properties:
        target: { type: string }
        reason: { type: string }
        commands: { type: string }
        steps: { type: string }
        runner: { type: string }
        host: { type: string }
        incident: { type: string }
        after: { type: string }
        digest: { type: string }
