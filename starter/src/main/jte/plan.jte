@import dev.tasuki.runbook.customise.SettingLines
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.runbook.RunbookScreen
@import dev.tasuki.values.message.Sentences
@param Visit visit
@param RunbookScreen.Plan page
!{var words = visit.words(); var plan = page.plan();}
@template.parts.layout(visit = visit, title = page.title(), section = "runbooks", body = @`
  <header class="top">
    <div class="grow">
      <p class="muted"><a href="/console/runbooks">${words.text("nav.runbooks")}</a> / ${plan.runbook()} / ${words.text("plan")}</p>
      <h1>${page.title()}</h1>
      <p class="muted">${words.text("plan.about")}</p>
    </div>
  </header>
  <div class="columns wide-aside">
    <div class="stack">
      @if(!plan.open().isEmpty())
        <p class="banner waiting"><span><strong>${words.text("plan.open")}</strong> <a href="${PagePaths.historyOf(plan.target().name())}">${words.text("plan.open.show")}</a></span></p>
      @endif
      <section class="card">
        <h2>${words.text("plan.changes")}</h2>
        @for(var change : plan.distinctChanges())
          <div class="row">
            @template.parts.icon(name = "bolt", tone = "busy")
            <div class="grow">
              <strong>${change.title().isEmpty() ? change.step() : change.title()}</strong>
              @if(!change.when().isEmpty())<p>${words.text("plan.when", String.join(" · ", change.when()))}</p>@endif
              <p class="muted">${words.undo(change.undoText(), change.risk())}</p>
            </div>
            <div class="end">
              @if(change.gate().isEmpty())@template.parts.badge(tone = Tone.HELD, label = words.text("plan.unasked"))@endif
              @template.parts.badge(tone = Tone.ofRisk(change.risk()), label = words.risk(change.risk()))
            </div>
          </div>
        @else
          <p class="row muted">${words.text("plan.nothing")}</p>
        @endfor
      </section>
      @if(!plan.gates().isEmpty())
        <section class="card">
          <h2>${words.text("plan.gates")}</h2>
          @for(var gate : plan.gates())
            <div class="row">
              @template.parts.icon(name = "shield", tone = "waiting")
              <div class="grow">
                <strong>${gate.ask()}</strong>
                <p class="muted">${gate.nobody().map(why -> Sentences.in(why, words.language())).orElse(gate.people().isEmpty() ? words.text("plan.nobody") : words.text("plan.approvers", gate.approvals().size(), String.join(", ", gate.people())))}</p>
              </div>
            </div>
          @endfor
        </section>
      @endif
      @if(!plan.settings().isEmpty())
        !{var settings = new SettingLines(words.language());}
        <section class="card">
          <h2>${settings.heading()}</h2>
          @for(String line : settings.of(plan.runbook(), plan.settings()))<p class="row">${line}</p>@endfor
        </section>
      @endif
    </div>
    <aside class="card pad stack">
      <dl class="properties">
        @if(plan.target().isPlace())<dt>${words.text("target")}</dt><dd><strong>${plan.target().name()}</strong> (${plan.target().environment()})</dd>@endif
        <dt>${words.text("mode")}</dt><dd>${words.mode(page.request().mode().orElse(""))}</dd>
        @if(page.request().reason().isPresent())<dt>${words.text("reason")}</dt><dd>${page.request().reason().get()}</dd>@endif
        @if(page.request().incident().isPresent())<dt>${words.text("incident")}</dt><dd>${page.request().incident().get()}</dd>@endif
      </dl>
      @template.parts.values(words = words, values = words.parameters(plan.parameters()))
      @template.parts.form(visit = visit, form = page.start())
      @template.parts.form(visit = visit, form = page.edit())
    </aside>
  </div>
`)
