@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.RunScreen
@param Visit visit
@param RunScreen page
@for(var next : page.next())
  <div class="actions offer">
    @template.parts.offer(visit = visit, run = page.run().id(), offer = next)
    @if(next.unavailable().isEmpty())<a href="${PagePaths.offer(next.runbook(), page.run().id(), next.number())}">${visit.words().text("web.fix.edit")}</a>@endif
  </div>
@endfor
