@import dev.tasuki.incidents.model.IncidentView
@import dev.tasuki.incidents.model.IncidentWords
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.incident.IncidentScreen
@param PageWords words
@param IncidentView incident
@if(incident.opening().drill())@template.parts.badge(tone = Tone.WAITING, label = words.text("web.incident.drill"))@endif
@if(!incident.opening().restrictedTo().isEmpty())@template.parts.badge(tone = Tone.HELD, label = words.text("web.incident.restricted", incident.opening().restrictedTo()))@endif
@template.parts.badge(tone = IncidentScreen.tone(incident.severity()), label = incident.severity().word())
@template.parts.badge(tone = IncidentScreen.tone(incident.phase()), label = IncidentWords.phase(incident.phase(), words.language()))
