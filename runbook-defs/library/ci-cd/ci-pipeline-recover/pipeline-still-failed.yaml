guard: pipeline-still-failed
title: Nobody else has run the pipeline again
parameters:
  pipeline: { type: string, description: Its name or project }
  githubRun: { type: string, description: The id of a run of GitHub Actions; empty for CodePipeline }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: last, run: pipeline-failure,
      with: { pipeline: "${params.pipeline}", githubRun: "${params.githubRun}", region: "${params.region}" } }
  - assert: steps.last.failed
    message: ${params.pipeline} runs again, or has succeeded meanwhile.
