@import dev.tasuki.protocol.api.DelayedStart
@import dev.tasuki.protocol.plan.PlanCard
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.runbook.RunbookScreen
@import java.util.TreeMap
@param Visit visit
@param RunbookScreen.Plan page
!{var words = visit.words(); var plan = page.plan(); var card = PlanCard.of(plan, words.language());}
@template.parts.layout(visit = visit, title = page.title(), section = "runbooks", body = @`
  <header class="top">
    <div class="grow">
      <p class="muted"><a href="/console/runbooks">${words.text("web.nav.runbooks")}</a> / ${plan.runbook()} / ${words.text("web.plan")}</p>
      <h1>${page.title()}</h1>
      <p class="muted">${words.text("web.plan.about")}</p>
    </div>
  </header>
  <div class="columns wide-aside">
    <div class="stack">
      @if(!card.open().items().isEmpty())
        <p class="banner waiting"><span><strong>${card.open().heading()}:</strong> <a href="${PagePaths.historyOf(plan.target().name())}">${words.text("web.plan.open.show")}</a></span></p>
      @endif
      <section class="card">
        <h2>${card.changes().heading()}</h2>
        @for(var row : card.changes().rows())
          <div class="row">
            @template.parts.icon(name = "bolt", tone = "busy")
            <div class="grow">
              <strong>${row.title()}</strong>
              @if(!row.when().isEmpty())<p>${row.when()}</p>@endif
              @if(!row.unasked())<p class="muted">${row.request()}</p>@endif
              @if(!row.undo().isEmpty())<p class="muted">${row.undo()}</p>@endif
            </div>
            <div class="end">
              @if(row.unasked())@template.parts.badge(tone = Tone.HELD, label = row.approval())@endif
              @template.parts.badge(tone = Tone.ofRisk(row.risk()), label = row.riskInWords())
            </div>
          </div>
        @endfor
        @for(String runbook : card.changes().runbooks())<p class="row">${runbook}</p>@endfor
        @if(!card.ruledOut().isEmpty())<p class="row muted">${card.ruledOut()}</p>@endif
      </section>
      @template.parts.planned(card = card)
      @if(!card.settings().items().isEmpty())
        <section class="card">
          <h2>${card.settings().heading()}</h2>
          @for(String line : card.settings().items())<p class="row">${line}</p>@endfor
        </section>
      @endif
    </div>
    <aside class="card pad stack">
      <p><strong>${card.where()}</strong></p>
      <dl class="properties">
        <dt>${words.text("web.mode")}</dt><dd>${words.mode(page.request().mode().orElse(""))}</dd>
        @if(page.at().isPresent())<dt>${words.text("delayed.field")}</dt><dd>${DelayedStart.time(page.at().get(), words.zone())}</dd>@endif
        @if(page.request().drill().orElse(false))<dt>${words.text("web.incident.drill")}</dt><dd>${words.text("web.bool.true")}</dd>@endif
        @if(page.request().reason().isPresent())<dt>${words.text("web.reason")}</dt><dd>${page.request().reason().get()}</dd>@endif
        @if(page.request().incident().isPresent())<dt>${words.text("web.incident")}</dt><dd>${page.request().incident().get()}</dd>@endif
      </dl>
      @template.parts.values(words = words, values = new TreeMap<String, Object>(card.parameters()))
      @if(page.at().isPresent())<p class="muted">${words.text("delayed.about")}</p>@endif
      @template.parts.form(visit = visit, form = page.start())
      @template.parts.form(visit = visit, form = page.edit())
    </aside>
  </div>
`)
