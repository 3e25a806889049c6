looks:
  template: { by: GetExperimentTemplate, with: { id: "${params.experimentTemplateId}" } }
changes:
  # The template says what it does, and may terminate instances.
  StartExperiment:
    risk: dangerous
    repeat: token
    look: template
    facts: { edited: string(result.experimentTemplate.lastUpdateTime) }
  StopExperiment: { risk: reversible, repeat: safe }
