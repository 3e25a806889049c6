grants-access: [CreateActivation, GetAccessToken, ResumeSession, StartSession]
not-secret: [description, ipAddress, ownerInformation, "*Request.parameters"]
secret: [AttachmentContent.url]
changes:
  SendCommand: { risk: dangerous, repeat: ask }
  CancelCommand: { risk: disruptive, repeat: safe }
  StartAutomationExecution: { risk: dangerous, repeat: ask }
  StopAutomationExecution: { risk: disruptive, repeat: safe }
