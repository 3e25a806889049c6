changes:
  CreateCase: { risk: reversible, repeat: ask }
  AddCommunicationToCase: { risk: reversible, repeat: ask }
