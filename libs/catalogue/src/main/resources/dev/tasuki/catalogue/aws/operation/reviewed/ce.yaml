changes:
  ProvideAnomalyFeedback: { risk: reversible, repeat: safe }
