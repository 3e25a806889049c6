not-secret: [address]
looks:
  action: { by: DescribeBudgetAction, with: { accountId: "${params.accountId}", budgetName: "${params.budgetName}", actionId: "${params.actionId}" } }
changes:
  # Its status does not say which request led to it.
  ExecuteBudgetAction:
    risk: dangerous
    repeat: ask
    look: action
    facts: { definition: result.action.definition, status: result.action.status }
