@import dev.tasuki.runs.start.Target
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.standing.StandingScreen
@param Visit visit
@param StandingScreen.Listing page
!{var words = visit.words();}
@template.parts.layout(visit = visit, title = words.text("web.standing.title"), section = "standing", body = @`
  <header class="top">
    <div class="grow"><h1>${words.text("web.standing.title")}</h1><p class="muted">${words.text("web.standing.about")}</p></div>
  </header>
  <div class="columns">
    <div class="stack">
      @for(var view : page.approvals())
        <section class="card">
          <a class="row" href="${PagePaths.standing(view.id())}">
            <div class="grow"><strong>${view.subject()}</strong><p class="muted">${view.id()} · ${words.said(view.saysText())}</p></div>
            @template.parts.badge(tone = Tone.of(view.state()), label = words.said(view.stateInWords()))
          </a>
          @template.standing.uses(words = words, view = view, most = 3)
        </section>
      @else
        <div class="card empty">@template.parts.icon(name = "shield")<h2>${words.text("web.standing.none")}</h2></div>
      @endfor
    </div>
    <aside class="card">
      <h2>${words.text("web.standing.request")}</h2>
      @for(var place : page.places())
        <a class="row" href="${PagePaths.standingRequest(place.runbook())}&amp;target=${place.target()}"><strong class="grow">${place.runbook()}</strong>${Target.shown(place.target())}</a>
      @else
        <p class="row muted">${words.text("web.standing.nowhere")}</p>
      @endfor
    </aside>
  </div>
`)
