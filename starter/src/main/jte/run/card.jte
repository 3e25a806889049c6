@import dev.tasuki.runs.view.FindingCard
@import dev.tasuki.runs.view.run.RunFailure
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.RunScreen
@param Visit visit
@param RunScreen page
@param FindingCard card
!{var words = visit.words(); var run = page.run(); var asks = !page.shown().isEmpty();}
<section class="card pad finding">
  <div>
    <h2 class="kind">${words.text(run.changeCount() == 0 ? "web.run.finding" : "web.finding.before")}@if(!card.alert().isEmpty()) · ${words.text("web.finding.of", card.alert())}@endif</h2>
    @if(!card.harm().isEmpty())<p class="${RunFailure.isPast(run) ? "muted" : "harm"} ${asks ? "clamped" : ""}">${words.withLocalTimes(card.harm())}</p>@endif
    <p class="cause written ${asks ? "clamped" : ""}">${words.withLocalTimes(card.cause())}</p>
    @if(!card.basis().isEmpty())<p class="muted">${words.text("view.finding.basis")}: ${words.withLocalTimes(card.basis())}</p>@endif
  </div>
  @if(!card.recovery().isEmpty() && !page.hasResult())
    <p class="banner ${run.results().finding().get().recovery().get().gone() ? "good" : "waiting"}">${words.withLocalTimes(card.recovery())}</p>
  @endif
  @if(FindingCard.tellsResult(run))
    @if(!card.advice().isEmpty() || !card.remark().isEmpty())<p>${card.advice()} ${words.withLocalTimes(card.remark())}</p>@endif
    @for(var change : card.change().stream().toList())
      <p class="before-after"><del>${change.before().isEmpty() ? words.text("web.finding.no-value") : change.before()}</del> → <ins>${change.after().isEmpty() ? words.text("web.finding.no-value") : change.after()}</ins></p>
    @endfor
  @endif
  @template.run.next(visit = visit, page = page)
  @if(asks)
    <details class="more" id="finding-whole">
      <summary>${words.text("web.finding.evidence")}</summary>
      <div class="stack">
        @if(!card.alert().isEmpty())<p class="muted">${card.alert()}</p>@endif
        <p class="written">${words.withLocalTimes(card.harm())} ${words.withLocalTimes(card.cause())}</p>
        @template.run.evidence(words = words, page = page, card = card)
      </div>
    </details>
  @else
    @template.run.evidence(words = words, page = page, card = card)
  @endif
</section>
