@import dev.tasuki.incidents.model.IncidentView
@import dev.tasuki.incidents.model.IncidentWords
@import dev.tasuki.incidents.model.SuspectedCause
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param IncidentView incident
!{var stated = incident.fields().getOrDefault("cause", "");}
<section class="card" id="cause">
  <h2>${words.text(stated.isEmpty() ? "web.incident.suspected" : "web.incident.field.cause")}</h2>
  @for(var cause : SuspectedCause.of(incident, words.language()))
    <a class="row" href="${PagePaths.run(cause.run().id())}">
      <div class="grow">
        @if(!cause.object().isEmpty())<strong>${cause.object()}</strong>@endif
        <p>${words.withLocalTimes(cause.text())}</p>
        <p class="muted">${words.text("web.incident.suspected.by", IncidentWords.run(cause.run(), words.language()))}</p>
      </div>
    </a>
  @else
    <p class="row ${stated.isEmpty() ? "muted" : "written"}">${stated.isEmpty() ? words.text("web.incident.suspected.none") : stated}</p>
  @endfor
</section>
