@import dev.tasuki.incidents.model.IncidentPhase
@import dev.tasuki.incidents.model.IncidentView
@import dev.tasuki.incidents.model.IncidentWords
@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param IncidentView incident
<ol class="phases">
  @for(var phase : IncidentPhase.values())
    <li class="${phase.compareTo(incident.phase()) <= 0 ? "reached" : null}" aria-current="${phase == incident.phase() ? "step" : null}">${IncidentWords.phase(phase, words.language())}</li>
  @endfor
</ol>
@for(var call : incident.calls())
  <p class="banner waiting">${words.text("web.incident.calling", String.join(", ", call.to()), words.time(call.since()))}</p>
@endfor
@if(incident.handOver().isPresent())
  !{var offer = incident.handOver().get();}
  <div class="banner waiting"><div><p>${words.text("web.incident.offered", String.join(", ", offer.to()))}</p><p class="written">${offer.situation()}</p></div></div>
@endif
<div class="summary">
  <h2>${words.text("web.incident.latest")}</h2>
  @template.incident.linked(words = words, text = incident.news().map(it -> it.text()).orElse(words.text("web.incident.no-news")), by = incident.news().map(it -> it.by()).orElse(""))
  <p class="muted facts">
    @if(incident.news().isPresent())<span>${IncidentWords.name(incident.news().get().by(), incident.runs(), words.language())}, @template.parts.time(words = words, at = incident.news().get().at(), ago = true)</span>@endif
    @if(incident.newsDue().isPresent())
      !{var late = incident.newsDue().get().isBefore(words.now());}
      <span class="${late ? "late" : null}">${words.text(late ? "web.incident.overdue" : "web.incident.due", words.time(incident.newsDue().get()))}</span>
    @endif
  </p>
</div>
