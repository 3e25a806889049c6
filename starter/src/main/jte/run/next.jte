@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.RunScreen
@param Visit visit
@param RunScreen page
@for(var next : page.next())
  <div class="actions offer">
    @if(next.unavailable().isPresent())
      <p>${next.unavailable().get()}</p>
    @else
      @template.parts.form(visit = visit, form = next.start())
      <a href="${next.address()}">${visit.words().text("web.fix.edit")}</a>
    @endif
  </div>
@endfor
