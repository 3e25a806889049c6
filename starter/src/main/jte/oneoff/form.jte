@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.form.ActionForm
@param Visit visit
@param ActionForm page
!{var words = visit.words();}
@template.parts.layout(visit = visit, title = words.text("one-off.title"), section = "runbooks", body = @`
  <header class="top">
    <div class="grow">
      <h1>${words.text("one-off.title")}</h1>
      <p class="lead">${words.text("view.one-off.about")}</p>
    </div>
  </header>
  <section class="card pad">@template.parts.form(visit = visit, form = page)</section>
`)
