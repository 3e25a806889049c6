@import dev.tasuki.runs.view.FixOffer
@import dev.tasuki.runs.view.RunView
@import dev.tasuki.runs.view.parts.OpenApproval
@import dev.tasuki.runs.view.asked.ApprovalCard
@import dev.tasuki.runs.view.asked.CardRow
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.form.ActionForm
@import java.util.List
@param Visit visit
@param RunView run
@param OpenApproval question
@param List<ActionForm> actions
!{var words = visit.words(); var card = ApprovalCard.of(run, question, words.language(), words::withLocalTimes);}
<section class="card request waiting">
  <header>@template.parts.icon(name = "shield")<span class="grow">${words.text("web.inbox.approval")}</span>@template.parts.badge(tone = Tone.ofRisk(question.risk().word()), label = words.risk(question.risk().word()))</header>
  <div class="pad stack">
    !{var ask = card.headline().split("(?<=[?] |？)", 2);}
    <div><h2>${ask[0]}</h2>@if(ask.length > 1)<p>${ask[1]}</p>@endif</div>
    @template.run.losses(previews = card.previews())
    @if(!card.explanation().isEmpty())<p class="written as-typed">${String.join("\n", card.explanation())}</p>@endif
    @template.run.warnings(card = card)
    @template.run.previews(words = words, run = run, previews = card.previews())
    <ol class="effects">
      @for(var change : card.changes())
        <li>
          <p><strong>${change.title()}</strong> @template.parts.badge(tone = Tone.ofRisk(change.step().risk().word()), label = change.risk())</p>
          @for(var effect : change.effects())
            <p class="${effect.matches("(?s)[a-z]+ .*") ? "sentence" : null}">${effect}</p>
          @endfor
          <p class="muted sentence">${change.undo()}</p>
        </li>
      @else
        <li><p>${card.lead()}</p></li>
      @endfor
    </ol>
    @if(!question.loops().isEmpty())
      <div>
        @for(var row : card.rows())
          @if(row.isAboutLoops())<p><span class="muted">${row.label()}:</span> ${row.text()}</p>@endif
        @endfor
        @if(!run.loops().isEmpty())<p><a href="${PagePaths.items(run.id(), "")}">${words.text("web.items.all")}</a></p>@endif
      </div>
    @endif
    @template.parts.scripts(scripts = card.scripts())
    <details class="more" id="details-${question.gate()}">
      <summary>${words.text("web.details")}</summary>
      @for(var change : card.changes())
        <h3>${change.title()}</h3>
        @template.run.rows(rows = change.details())
        @template.parts.values(words = words, values = change.input())
        @if(!change.facts().isEmpty())<p class="muted">${words.text("web.approval.facts")}</p>@endif
        @template.parts.values(words = words, values = change.facts())
      @endfor
      @for(var cleanup : card.cleanups())
        <h3>${cleanup.title()} · ${cleanup.step().action()}</h3>
        @template.parts.values(words = words, values = cleanup.input())
      @endfor
      @template.run.rows(rows = card.rows(CardRow.Place.DETAIL))
    </details>
  </div>
  <div class="quorum">
    @template.run.rows(rows = card.rows().stream().filter(row -> row.place() != CardRow.Place.DETAIL && row.place() != CardRow.Place.WARNING && !row.isAboutLoops()).toList())
  </div>
  @if(!actions.isEmpty())
    <footer>@template.parts.actions(visit = visit, forms = actions, atOnce = FixOffer.isApprovedAtOnce(run, question) ? "approve" : "")</footer>
  @endif
</section>
