reads: [ValidateTemplate]
secret:
  - "Get*Output.templateBody"
  - StackSet.templateBody
  - resourceProperties
  - actualProperties
  - expectedProperties
  - PropertyDifference.actualValue
  - PropertyDifference.expectedValue
changes:
  DetectStackDrift: { risk: temporary, repeat: safe, no-undo: It only looks anew. }
  DetectStackResourceDrift: { risk: temporary, repeat: safe, no-undo: It only looks anew. }
