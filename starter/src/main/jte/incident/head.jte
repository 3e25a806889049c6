@import dev.tasuki.incidents.model.IncidentView
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param IncidentView incident
@param boolean report
<header class="top" id="head" data-live>
  <div class="grow">
    <p class="muted"><a href="/console/incidents">${words.text("web.nav.incidents")}</a> / ${incident.id()}</p>
    <h1>${incident.opening().title()}</h1>
    <p class="muted facts">
      @template.incident.badges(words = words, incident = incident)
      <span>${incident.commander().map(it -> words.text(incident.unconfirmed() ? "web.incident.paged" : "web.incident.led", it.by())).orElse(words.text("web.incident.unled"))}</span>
    </p>
  </div>
</header>
<nav class="tabs" aria-label="${incident.id()}">
  <a href="${PagePaths.incident(incident.id())}" aria-current="${report ? null : "page"}">${words.text("web.incident.overview")}</a>
  <a href="${PagePaths.incident(incident.id())}/report" aria-current="${report ? "page" : null}">${words.text("web.report")}</a>
</nav>
