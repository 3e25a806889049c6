@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.standing.StandingScreen
@param Visit visit
@param StandingScreen page
!{var words = visit.words(); var view = page.view(); var actions = page.actions(words);}
@template.parts.layout(visit = visit, title = words.said(view.title()), section = "standing", body = @`
  <header class="top">
    <div class="grow">
      <h1>${words.said(view.title())}</h1>
      <p class="muted facts">@template.parts.badge(tone = Tone.of(view.state()), label = words.said(view.stateInWords()))<span>${words.said(view.saysText())}</span></p>
    </div>
  </header>
  <div class="columns">
    <section class="card">
      <div class="pad stack">
        <p>${words.said(view.requestInWords())}</p>
        @for(var section : view.sections())
          <h2>${words.said(section.titleText())}</h2>
          <ul class="terms">@for(String line : section.visibleLines(words::said))<li>${line}</li>@endfor</ul>
        @endfor
        @template.parts.scripts(scripts = view.scriptCards(words.language()))
      </div>
      @if(!actions.isEmpty())<footer>@template.parts.actions(visit = visit, forms = actions)</footer>@endif
    </section>
    <aside class="stack">
      <section class="card">
        <h2>${words.text("web.standing.uses")}</h2>
        @template.standing.uses(words = words, view = view)
      </section>
      <a href="${PagePaths.runbook(view.runbook())}">${words.text("web.standing.runbook")}</a>
      <a href="${PagePaths.standingRequest(view.id())}">${words.text("web.standing.renew")}</a>
    </aside>
  </div>
`)
