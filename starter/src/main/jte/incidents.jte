@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.incident.IncidentScreen
@param Visit visit
@param IncidentScreen.Listing page
!{var words = visit.words();}
@template.parts.layout(visit = visit, title = words.text("web.nav.incidents"), section = "incidents", every = page.all() ? 0 : 15, body = @`
  <header class="top">
    <div class="grow whole"><h1>${words.text("web.nav.incidents")}</h1></div>
    <a class="button" href="/console/incidents/metrics.pdf">@template.parts.icon(name = "download")${words.text("web.incidents.metrics")}</a>
    @template.parts.actions(visit = visit, forms = page.actions())
  </header>
  <nav class="tabs" aria-label="${words.text("web.nav.incidents")}">
    <a href="/console/incidents" aria-current="${page.all() ? null : "page"}">${words.text("web.incidents.open")}</a>
    <a href="/console/incidents?all=1" aria-current="${page.all() ? "page" : null}">${words.text("web.incidents.all")}</a>
  </nav>
  <div class="card" id="incidents-list" data-live>
    @for(var incident : page.incidents())
      <a class="row" href="${PagePaths.incident(incident.id())}">
        <span class="tile ${incident.phase().active() ? IncidentScreen.tone(incident.severity()).style() : "idle"}">@template.parts.icon(name = "incidents")</span>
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
    @else
      <div class="empty">@template.parts.icon(name = "check", tone = "good")<h2>${words.text(page.all() ? "web.incidents.none.all" : "web.incidents.none")}</h2></div>
    @endfor
  </div>
`)
