@import dev.tasuki.runs.start.Target
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.standing.RequestForm
@param Visit visit
@param RequestForm page
!{var words = visit.words();}
@template.parts.layout(visit = visit, title = words.text("web.standing.request"), section = "standing", body = @`
  <header class="top">
    <div class="grow"><h1>${words.text("web.standing.request")}</h1><p class="muted">${Target.after(page.draft().runbook(), page.draft().target())}</p></div>
  </header>
  <div class="columns"><div class="card pad">@template.parts.form(visit = visit, form = page.form())</div></div>
`)
