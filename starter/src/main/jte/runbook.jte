@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.runbook.RunbookScreen
@param Visit visit
@param RunbookScreen page
!{var words = visit.words(); var runbook = page.runbook();}
@template.parts.layout(visit = visit, title = runbook.title(), section = "runbooks", body = @`
  <header class="top">
    <div class="grow">
      <p class="muted"><a href="/console/runbooks">${words.text("web.nav.runbooks")}</a> / ${runbook.id()}</p>
      <h1>${runbook.title()}</h1>
      <p class="muted facts">@template.parts.badge(tone = Tone.ofRisk(page.risk()), label = words.risk(page.risk()))@if(!runbook.category().isEmpty())<span>${runbook.category()}</span>@endif@if(!runbook.owner().isEmpty())<span>${runbook.owner()}</span>@endif</p>
      <p class="lead">${runbook.summary().orElse("")}</p>
    </div>
  </header>
  <div class="columns aside-first wide-aside">
    <div class="stack">
      @template.runbook.upcoming(visit = visit, activity = page.activity())
      @template.runbook.runs(words = words, runbook = runbook.id(), activity = page.activity())
      <section class="card">
        <h2>${words.text("web.flow")}</h2>
        <div class="canvas" tabindex="0" role="group" aria-label="${words.text("web.flow")}">@template.flow(words = words, nodes = page.flow())</div>
      </section>
    </div>
    <aside class="card">
      <h2>${words.text("web.runbook.start")}</h2>
      <div class="pad stack">
        @for(var repeated : page.repeated().stream().toList())
          <p><a href="${PagePaths.run(repeated.of())}">${words.text("again.filled-in")}</a></p>
          @for(var difference : repeated.differences())<p class="banner waiting">${words.said(difference)}</p>@endfor
        @endfor
        @if(page.start().isPresent())
          @template.parts.form(visit = visit, form = page.start().get())
        @else
          <p class="muted">${words.text("start.nowhere", runbook.id())}</p>
        @endif
      </div>
    </aside>
  </div>
`)
