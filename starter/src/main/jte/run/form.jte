@import dev.tasuki.runs.view.parts.OpenForm
@import dev.tasuki.runs.view.asked.FormCard
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.form.ActionForm
@import java.util.List
@param Visit visit
@param OpenForm form
@param List<ActionForm> actions
!{var words = visit.words(); var card = FormCard.of(form, words.language(), words::withLocalTimes);}
<section class="card request waiting">
  <header>@template.parts.icon(name = "form")<span class="grow">${words.text("web.inbox.form")}</span></header>
  <div class="pad stack">
    <h2 class="written">${card.headline()}</h2>
    @template.run.warnings(card = card)
    @template.run.rows(rows = card.rows())
    @for(var action : actions)
      @template.parts.form(visit = visit, form = action)
    @else
      <p class="muted">${words.text("web.not-yours")}</p>
    @endfor
  </div>
</section>
