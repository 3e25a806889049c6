helm:
  parameters:
  - name: api.image.tag
    value: 1.4.1
    forcestring: true
