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
  DetectStackDrift: { risk: temporary, repeat: safe, no-undo: It only runs an analysis. }
  DetectStackResourceDrift: { risk: temporary, repeat: safe, no-undo: It only runs an analysis. }
