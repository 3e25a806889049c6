@import dev.tasuki.protocol.plan.CallRow
@import dev.tasuki.protocol.plan.PlanCard
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.runbook.OneOffScreen
@param Visit visit
@param OneOffScreen page
!{var words = visit.words(); var plan = page.plan(); var card = PlanCard.of(plan.plan(), words.language());}
@template.parts.layout(visit = visit, title = words.text("one-off.title"), section = "runbooks", body = @`
  <header class="top">
    <div class="grow">
      <h1>${words.text("one-off.title")}</h1>
      <p class="muted">${words.text("view.one-off.check")}</p>
    </div>
  </header>
  <div class="columns wide-aside">
    <div class="stack">
      @for(var warning : page.warnings())<p class="banner waiting">${words.said(warning)}</p>@endfor
      @if(!card.open().items().isEmpty())
        <p class="banner waiting"><span><strong>${card.open().heading()}:</strong> <a href="${PagePaths.historyOf(plan.plan().target().name())}">${words.text("web.plan.open.show")}</a></span></p>
      @endif
      <section class="card">
        <h2>${words.text("view.one-off.steps")}</h2>
        @for(var row : CallRow.of(plan, words.language()))
          <div class="row">
            <div class="grow pasted">
              <strong>${row.title()}</strong>
              <p class="code">${row.call()}</p>
              <p class="muted">@template.parts.badge(tone = Tone.ofRisk(row.risk()), label = row.riskInWords()) ${row.undo()}</p>
            </div>
          </div>
        @endfor
      </section>
      @template.parts.planned(card = card)
    </div>
    <aside class="card pad stack">
      <p><strong>${card.where()}</strong></p>
      <dl class="properties">
        <dt>${words.text("web.reason")}</dt><dd>${plan.reason()}</dd>
        @if(plan.incident().isPresent())<dt>${words.text("web.incident")}</dt><dd>${plan.incident().get()}</dd>@endif
      </dl>
      @template.parts.form(visit = visit, form = page.start())
      @template.parts.form(visit = visit, form = page.edit())
    </aside>
  </div>
`)
