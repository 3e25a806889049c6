@import dev.tasuki.incidents.model.IncidentRun
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.incident.IncidentScreen
@param Visit visit
@param IncidentScreen page
!{var words = visit.words(); var incident = page.incident();}
@template.incident.cause(words = words, incident = incident)
<section class="card">
  <h2>${words.text("web.runs")} <span class="count">${incident.runs().size()}</span></h2>
  @for(var run : incident.runs().reversed())
    !{var tone = Tone.ofRun(run.shownState(), run.mode());}
    <a class="row" href="${PagePaths.run(run.id())}">
      @template.parts.icon(name = tone.icon(), tone = tone.style())
      <div class="grow">
        <strong>${run.title().isEmpty() ? run.runbook() : run.title()}</strong>
        @for(var asked : run.waits())
          <p>${words.text(asked.kind().equals(IncidentRun.Asked.GATE) ? "web.inbox.approval" : asked.kind().equals(IncidentRun.Asked.FORM) ? "web.inbox.form" : "web.inbox.held")}: ${words.said(run.titles().in(asked.prompt()))}</p>
        @endfor
        <p class="muted facts">@template.parts.target(name = run.target())<span>${words.mode(run.mode())}</span><span>@template.parts.time(words = words, at = run.started())</span></p>
      </div>
      <div class="end">@template.parts.badge(tone = tone, label = words.state(run.shownState(), run.mode()))</div>
    </a>
  @else
    <p class="row muted">${words.text("web.incident.no-runs")}</p>
  @endfor
</section>
@if(!page.open().isEmpty())
  <section class="card">
    <h2>${words.text("web.incident.items")}</h2>
    @for(var item : page.open())
      <div class="row wraps">
        @template.parts.icon(name = item.done() ? "check" : "circle", tone = item.done() ? "good" : "waiting")
        <div class="grow"><p class="kind">${item.kind()}</p><p>${item.text()}</p></div>
        @template.parts.actions(visit = visit, forms = item.actions())
      </div>
    @endfor
  </section>
@endif
