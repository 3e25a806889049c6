@import dev.tasuki.runs.view.NowText
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.RunScreen
@param Visit visit
@param RunScreen page
!{var words = visit.words(); var run = page.run();}
!{var tells = !run.state().ended() && page.shown().isEmpty();}
@if(run.agent().isPresent() || page.reason().isPresent() || !page.finding().isEmpty() || page.hasResult() || tells)
  <section class="card pad summary">
    @if(run.agent().isPresent())
      <div class="banner held">
        <div>
          <p><strong>${words.text("agent.about", run.agent().get())}</strong> ${words.text("agent.reason")}</p>
          <blockquote class="written">${run.reason()}</blockquote>
        </div>
      </div>
    @endif
    @if(page.reason().isPresent())
      <div><h2>${words.text("reason")}</h2><p class="written">${page.reason().get()}</p></div>
    @endif
    @if(!page.finding().isEmpty())
      <div><h2>${words.text(run.alert().isPresent() && page.card().isEmpty() ? "alert" : "run.wrong")}</h2><p class="written">${words.said(page.finding())}</p></div>
    @endif
    @if(page.hasResult())
      <div><h2>${words.text("run.result")}</h2><p class="written">${words.said(run.result())}</p></div>
    @elseif(tells)
      <div><h2>${words.text("run.now")}</h2><p class="written sentence">${NowText.of(run, words.language(), words.zone())}</p></div>
    @endif
    @if(page.card().isEmpty())@template.run.next(visit = visit, page = page)@endif
  </section>
@endif
@if(page.card().isPresent())
  @template.run.card(visit = visit, page = page, card = page.card().get())
@endif
