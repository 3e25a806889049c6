@import dev.tasuki.runs.view.RunState
@import dev.tasuki.runs.view.run.RunCard
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.RunScreen
@param Visit visit
@param RunScreen page
@param RunCard told
!{var words = visit.words(); var run = page.run();}
!{var tells = !run.state().ended() && page.shown().isEmpty(); var wrong = page.wrong(told);}
@if(!told.agent().isEmpty() || !told.reason().isEmpty() || !wrong.isEmpty() || page.hasResult() || tells)
  <section class="card pad summary">
    @if(!told.agent().isEmpty())
      <div class="banner held">
        <div>
          <p><strong>${told.agent()}</strong></p>
          <blockquote class="written">${told.reason()}</blockquote>
        </div>
      </div>
    @elseif(!told.reason().isEmpty())
      <div><h2>${words.text("web.reason")}</h2><p class="written">${told.reason()}</p></div>
    @endif
    @if(!wrong.isEmpty())
      <div><h2>${words.text(run.start().alert().isPresent() && (page.card().isEmpty() || run.state() == RunState.DONE) ? "web.alert" : "web.run.wrong")}</h2><p class="written">${wrong}</p></div>
    @endif
    @if(page.hasResult())
      <div><h2>${words.text("web.run.result")}</h2><p class="written">${told.result()}</p></div>
    @elseif(tells)
      <div><h2>${words.text("web.run.now")}</h2><p class="written sentence">${told.now()}</p></div>
    @endif
    @if(page.card().isEmpty())@template.run.next(visit = visit, page = page)@endif
  </section>
@endif
@if(page.card().isPresent())
  @template.run.card(visit = visit, page = page, card = page.card().get())
@endif
