@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.inbox.OpenProblems
@import dev.tasuki.starter.console.incident.IncidentScreen
@import java.util.List
@param Visit visit
@param OpenProblems problems
!{var words = visit.words();}
@for(var pause : problems.pauses().value().orElse(List.of()))
  <p class="banner waiting"><span>${words.said(pause.inWords())} <a href="/console/status">${words.text("web.nav.status")}</a></span></p>
@endfor
@for(var why : problems.failures().value().map(it -> it.unheard()).orElse(List.of()))
  <p class="banner waiting">${why}</p>
@endfor
<section class="card">
  <h2>${words.text("web.failures")}</h2>
  @template.inbox.outdated(words = words, parts = problems.parts(), unread = words.text("web.failures.reading"))
  @for(var incident : problems.incidents().value().orElse(List.of()))
    <a class="row" href="${PagePaths.incident(incident.id())}">
      <span class="tile ${IncidentScreen.tone(incident.severity()).style()}">@template.parts.icon(name = "incidents")</span>
      <div class="grow">
        <strong>${incident.opening().title()}</strong>
        <p class="muted facts">
          <span>${incident.id()}</span>
          <span>${incident.commander().map(it -> words.text("web.incident.led", it.by())).orElse(words.text("web.incident.unled"))}</span>
          <span>@template.parts.time(words = words, at = incident.opened(), ago = true)</span>
        </p>
      </div>
      <div class="end">@template.incident.badges(words = words, incident = incident)</div>
    </a>
  @endfor
  @for(var found : problems.failures().value().stream().toList())
    @for(var failure : found.failures())
      @template.inbox.failure(visit = visit, failure = failure)
    @endfor
    @if(found.cut())<p class="row late">${words.text("web.failures.cut")}</p>@endif
  @endfor
  @for(var schedule : problems.schedules().value().orElse(List.of()))
    <a class="row" href="${schedule.problem().flatMap(it -> it.run()).map(PagePaths::run).orElse("/console/status#schedules")}">
      <span class="tile bad">@template.parts.icon(name = "clock")</span>
      <div class="grow">
        <strong>${words.text("schedules.inbox", schedule.subject())}</strong>
        @for(var warning : schedule.warnings())<p>${words.said(warning)}</p>@endfor
        <p class="muted facts">
          <span class="badge bad">${schedule.problem().map(it -> words.said(it.inWords())).orElse(words.text(schedule.noteText().isEmpty() ? "schedules.attention" : "web.status.schedule.refused"))}</span>
          @if(schedule.next().isPresent())<span>${words.text("web.status.schedule.next", schedule.time(schedule.next().get()))}</span>@endif
        </p>
      </div>
    </a>
  @endfor
  @if(problems.calm())
    <p class="row">@template.parts.icon(name = "check", tone = "good")${words.text("web.failures.none")}</p>
  @elseif(problems.failures().current().filter(it -> it.failures().isEmpty()).isPresent())
    <p class="row muted">${words.text("web.failures.no-alert")}</p>
  @endif
</section>
@if(problems.measures().value().filter(it -> !it.isEmpty()).isPresent())
  <section class="card">
    <h2>${words.text("web.temporary")}</h2>
    @for(var measure : problems.measures().value().get())
      <a class="row" href="${PagePaths.run(measure.run())}">
        <span class="tile waiting">@template.parts.icon(name = "clock")</span>
        <div class="grow">
          <strong>${measure.what()}</strong>
          <p class="muted facts">@template.parts.target(name = measure.target())<span>${measure.owner()}</span><span>@template.parts.time(words = words, at = measure.since(), ago = true)</span></p>
        </div>
      </a>
    @endfor
  </section>
@endif
