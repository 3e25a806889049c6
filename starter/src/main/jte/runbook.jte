@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.runbook.RunbookScreen
@param Visit visit
@param RunbookScreen page
!{var words = visit.words(); var runbook = page.runbook();}
@template.parts.layout(visit = visit, title = runbook.title(), section = "runbooks", body = @`
  <header class="top">
    <div class="grow">
      <p class="muted"><a href="/console/runbooks">${words.text("web.nav.runbooks")}</a> / ${runbook.id()}</p>
      <h1>${runbook.title()}</h1>
      <p class="muted facts">@template.parts.badge(tone = Tone.ofRisk(page.risk()), label = words.risk(page.risk()))<span>${runbook.category()}</span><span>${runbook.owner()}</span></p>
      <p class="lead">${runbook.summary().orElse("")}</p>
    </div>
  </header>
  <div class="columns aside-first wide-aside">
    <section class="card">
      <h2>${words.text("web.flow")}</h2>
      <div class="canvas" tabindex="0" role="group" aria-label="${words.text("web.flow")}">@template.flow(words = words, nodes = page.flow())</div>
    </section>
    <aside class="card">
      <h2>${words.text("web.runbook.start")}</h2>
      <div class="pad">@template.parts.form(visit = visit, form = page.start())</div>
    </aside>
  </div>
`)
