looks:
  trail: { by: GetTrail, with: { name: "${params.name}" }, absent: [TrailNotFoundException] }
changes:
  StartLogging:
    risk: disruptive
    repeat: safe
    look: trail
    facts: { bucket: result.trail.s3BucketName }
  StopLogging: { risk: dangerous, repeat: safe, undo: { by: StartLogging, with: [name], asked: true } }
  UpdateTrail:
    risk: disruptive
    repeat: safe
    look: trail
    facts: { bucket: result.trail.s3BucketName }
    after: { bucket: params.s3BucketName }
  CreateTrail:
    risk: disruptive
    repeat: probe
    look: trail
    probe:
      happened: result.trail.s3BucketName == params.s3BucketName
      not-happened: result.trail.name == ''
      answer: { name: "${params.name}", s3BucketName: "${params.s3BucketName}", trailARN: "${result.trail.trailARN}" }
  DeleteTrail: { risk: irreversible, repeat: safe, done: [TrailNotFoundException] }
  PutEventSelectors: { risk: disruptive, repeat: safe }
  StartQuery: { risk: temporary, repeat: safe, no-undo: It only runs an analysis. }
