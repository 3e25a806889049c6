@import dev.tasuki.configuration.WebUi
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.runbook.RunbookScreen
@param Visit visit
@param RunbookScreen.Listing page
!{var words = visit.words(); var incident = visit.query().get("incident");}
@template.parts.layout(visit = visit, title = words.text("web.nav.runbooks"), section = "runbooks", body = @`
  <header class="top"><div class="grow"><h1>${words.text("web.nav.runbooks")}</h1></div>@if(page.offersOneOff())<a class="button" href="${PagePaths.oneOff("incident", incident)}">${words.text("view.one-off.offer")}</a>@endif</header>
  <form class="search" action="/console/runbooks" role="search">
    @if(!incident.isEmpty())<input type="hidden" name="incident" value="${incident}">@endif
    <input type="search" name="q" value="${page.words()}" placeholder="${words.text("web.runbooks.search")}" aria-label="${words.text("web.runbooks.search")}">
    <button class="button">@template.parts.icon(name = "search")${words.text("web.search")}</button>
  </form>
  <p class="muted">${words.text(page.found().isEmpty() ? "web.runbooks.none" : page.nearest() ? "web.runbooks.nearest" : "web.runbooks.found", page.found().size())}</p>
  @if(page.hidden() > 0)<p class="muted"><a href="${visit.with("all", 1)}">${words.text("web.runbooks.hidden", page.hidden())}</a></p>@endif
  <div class="tiles">
    @for(var found : page.found())
      <a class="card pad" href="${PagePaths.runbook(found.runbook().id())}${incident.isEmpty() ? "" : "?incident=" + WebUi.encoded(incident)}">
        <p class="kind">${found.runbook().category()}</p>
        <strong>${found.runbook().title()}</strong>
        <p class="muted clamped">${found.runbook().summary().orElse("")}</p>
        <p class="foot"><span class="code">${found.runbook().id()}</span>@template.parts.badge(tone = Tone.ofRisk(found.risk()), label = words.risk(found.risk()))</p>
      </a>
    @endfor
  </div>
`)
