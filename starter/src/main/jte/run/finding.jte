@import dev.tasuki.runs.view.NowText
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.RunScreen
@param Visit visit
@param RunScreen page
!{var words = visit.words(); var run = page.run();}
!{var tells = !run.state().ended() && page.shown().isEmpty();}
@if(!run.wrong().isEmpty() || run.state().ended() || tells || !page.next().isEmpty())
  <section class="card pad summary">
    @if(!run.wrong().isEmpty())
      <div><h2>${words.text("run.finding")}</h2><p class="written">${words.said(run.wrongText())}</p></div>
    @endif
    @if(run.state().ended())
      <div><h2>${words.text("run.result")}</h2><p class="written sentence">${words.said(run.result())}</p></div>
    @elseif(tells)
      <div><h2>${words.text("run.now")}</h2><p class="written sentence">${NowText.of(run, words.language(), words.zone())}</p></div>
    @endif
    @if(!page.next().isEmpty())
      <div class="actions">
        @for(var next : page.next())<a class="button primary" href="${next.address()}">@template.parts.icon(name = "play")${next.label()}</a>@endfor
      </div>
    @endif
  </section>
@endif
