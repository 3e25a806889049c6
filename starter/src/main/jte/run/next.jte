@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.RunScreen
@param Visit visit
@param RunScreen page
@for(var next : page.next())
  <div class="actions offer">
    @template.parts.form(visit = visit, form = next.start())
    <a href="${next.address()}">${visit.words().text("fix.edit")}</a>
  </div>
@endfor
