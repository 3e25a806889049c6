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
    !{var text = card.headline().split("\n+", 2);}
    <h2>${text[0]}</h2>
    @if(text.length > 1)<p class="written as-typed">${text[1]}</p>@endif
    @template.run.warnings(card = card)
    @template.run.rows(rows = card.rows())
    @for(var action : actions)
      @template.parts.form(visit = visit, form = action)
    @else
      <p class="muted">${words.text("web.not-yours")}</p>
    @endfor
  </div>
</section>
