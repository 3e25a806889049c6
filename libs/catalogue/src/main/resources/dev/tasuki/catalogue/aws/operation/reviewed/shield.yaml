changes:
  AssociateDRTRole: { risk: dangerous, repeat: safe }
  EnableApplicationLayerAutomaticResponse: { risk: dangerous, repeat: safe }
