@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.runbook.DelayedPage
@param Visit visit
@param DelayedPage page
!{var words = visit.words();}
@template.parts.layout(visit = visit, title = words.text("delayed.title"), section = "history", every = 4, body = @`
  <header class="top"><div class="grow"><h1>${words.text("delayed.title")}</h1><p class="lead muted">${words.text("delayed.about")}</p></div></header>
  <div id="delayed" data-live>
    <section class="card">
      @for(var row : page.rows())
        <div class="row wraps">
          @template.delayed.start(words = words, start = row.start(), whole = true)
          @template.parts.actions(visit = visit, forms = row.actions())
        </div>
      @else
        <p class="row muted">${words.text("delayed.none")}</p>
      @endfor
    </section>
    @template.parts.pager(visit = visit, more = page.more())
  </div>
`)
