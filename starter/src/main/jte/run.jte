@import dev.tasuki.runs.view.asked.PreviewCards
@import dev.tasuki.runs.view.run.RunFailure
@import dev.tasuki.runs.view.run.RunbookVersion
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.RunScreen
@param Visit visit
@param RunScreen page
!{var words = visit.words(); var run = page.run(); var told = words.card(run); var tone = Tone.of(told.status().verdict());}
!{var failure = RunFailure.title(run, words.language(), words::withLocalTimes);}
@template.parts.layout(visit = visit, title = failure.orElse(run.title()), section = "", every = run.state().ended() ? 0 : 2, body = @`
  <header class="top" id="head" data-live>
    <span class="mark">@template.parts.icon(name = tone.icon(), tone = tone.style())</span>
    <div class="grow">
      @if(failure.isPresent())
        <h1 class="of-failure">${failure.get()}</h1>
        <p class="muted runbook-title">${run.title()}</p>
      @else
        <h1>${run.title()}</h1>
      @endif
      <p class="muted facts">
        @template.parts.badge(tone = tone, label = told.status().words())
        @if(run.start().drill())@template.parts.badge(tone = Tone.WAITING, label = words.text("web.incident.drill"))@endif
        @if(!told.mode().isEmpty())@template.parts.badge(tone = Tone.BUSY, label = told.mode())@endif
        @if(run.target().isPlace())<span><strong>${run.target().name()}</strong> (${run.target().environment()})</span>@endif
        @for(var by : told.startedBy())<span>${by}</span>@endfor
        <span>@template.parts.time(words = words, at = run.start().at(), ago = true)</span>
      </p>
      @if(run.start().bundle().isPresent())<p class="muted" title="${run.start().bundle().get()}">${words.text("web.run.origin", RunbookVersion.of(run.start().bundle().get()))}</p>@endif
    </div>
  </header>
  <div class="columns">
    <div class="stack">
      <div id="finding" class="stack" data-live>@template.run.finding(visit = visit, page = page, told = told)</div>
      <p id="outdated" class="banner waiting" role="alert" hidden><span>${words.text("web.outdated")} <a href="${visit.address()}">${words.text("web.outdated.show")}</a></span></p>
      @if(!visit.query().get("item").isEmpty())<p class="banner busy"><span>${words.text("web.items.one")} <a href="${PagePaths.run(run.id())}">${words.text("web.items.back")}</a></span></p>@endif
      <div id="asked" class="stack" data-live data-shown="${page.shown()}">@template.run.asked(visit = visit, page = page)</div>
      !{var previews = PreviewCards.ofSteps(run, words.language());}
      <div id="previews" data-live>@if(!previews.cards().isEmpty())<section class="card pad stack">@template.run.losses(previews = previews)@template.run.previews(words = words, run = run, previews = previews)</section>@endif</div>
      <div id="files" data-live>@template.run.files(words = words, files = page.files())</div>
      <div id="loops" class="stack" data-live>@template.run.loops(visit = visit, run = run)</div>
      <div id="tables" class="stack" data-live>@template.run.tables(words = words, run = run)</div>
      <div id="record" class="stack" data-live>@template.run.record(words = words, run = run, told = told)</div>
      <div id="output" data-live>@template.run.output(words = words, page = page)</div>
      <div id="steps" data-live>@template.run.steps(words = words, page = page, told = told)</div>
    </div>
    <aside class="stack">
      <div id="facts" data-live>@template.run.facts(visit = visit, page = page)</div>
      @if(page.offersNextCommand())<a class="button" href="${PagePaths.oneOff("after", run.id())}">${words.text("view.one-off.next")}</a>@endif
      <div id="again" data-live>@if(page.offersAgain())<a class="button" href="${PagePaths.again(run.runbook(), run.id())}">${words.text("again.button")}</a>@endif</div>
      <div id="controls" data-live>@template.parts.actions(visit = visit, forms = page.controls())</div>
      <div id="standing" data-live>@if(page.offersStanding())<a class="button" href="${PagePaths.standingRequest(run.id())}">${words.text("web.standing.request")}</a>@endif</div>
    </aside>
  </div>
`)
