@import dev.tasuki.runs.view.RunView
@import dev.tasuki.runs.view.parts.HeldStep
@import dev.tasuki.runs.view.asked.HeldCard
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.form.ActionForm
@import java.util.List
@param Visit visit
@param RunView run
@param HeldStep held
@param List<ActionForm> actions
!{var words = visit.words(); var card = HeldCard.of(run, held, words.language(), words::withLocalTimes);}
<section class="card request held">
  <header>@template.parts.icon(name = "alert")<span class="grow">${words.text("web.inbox.held")}</span>@template.parts.time(words = words, at = held.since(), ago = true)</header>
  <div class="pad stack">
    <h2 class="sentence">${card.headline()}</h2>
    <p class="written sentence">${card.why()}</p>
    @template.run.warnings(card = card)
    @template.run.rows(rows = card.rows())
  </div>
  <footer>
    @if(actions.isEmpty())<p class="muted">${words.text("web.not-yours")}</p>@endif
    @template.parts.actions(visit = visit, forms = actions)
  </footer>
</section>
