name: Bug
description: Something does not work as the manual says. Report a vulnerability privately instead, as SECURITY.md describes.
body:
  - type: input
    id: version
    attributes:
      label: Version
      description: >-
        The output of `tasuki --version`.
    validations: { required: true }
  - type: textarea
    id: steps
    attributes:
      label: What you did
    validations: { required: true }
  - type: textarea
    id: result
    attributes:
      label: What happened, and what you expected
      description: >-
        Include the error code, and the output of `tasuki show RUN` or `tasuki doctor`. Remove what must not be public.
    validations: { required: true }
