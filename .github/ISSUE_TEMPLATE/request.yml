name: Request
description: A failure that Tasuki does not handle, or a step that you still do by hand.
body:
  - type: textarea
    id: situation
    attributes:
      label: The situation, and what you do today
    validations: { required: true }
  - type: textarea
    id: wish
    attributes:
      label: What Tasuki should do
