@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.RunScreen
@param Visit visit
@param RunScreen page
!{var words = visit.words(); var run = page.run();}
@for(var held : page.held())
  @template.run.held(visit = visit, run = run, held = held.what(), actions = held.actions())
@endfor
@for(var pause : page.pauses())
  <p class="banner waiting"><span>${words.said(pause.inWords())} <strong>${words.text("web.approval.paused")}</strong></span></p>
@endfor
@for(var approval : page.approvals())
  @template.run.approval(visit = visit, run = run, question = approval.what(), actions = approval.actions())
@endfor
@for(var form : page.forms())
  @template.run.form(visit = visit, form = form.what(), actions = form.actions())
@endfor
@if(page.review().isPresent())
  !{var review = page.review().get();}
  <section class="card">
    <h2>${words.text("web.review")}</h2>
    @template.parts.unknown(words = words, reading = review.what())
    @for(var known : review.what().value().stream().toList())
      @for(var gate : known.gates())
        <div class="row"><div class="grow"><strong>${gate.ask()}</strong><p class="muted">${gate.person()}: ${gate.reason()}</p></div></div>
      @endfor
      <footer>
        @if(known.review().isPresent())
          <p>${words.text("web.review.done", known.review().get().person().name(), known.review().get().note())}</p>
        @elseif(review.actions().isEmpty())
          <p class="muted">${words.text("web.review.open")}</p>
        @endif
        @template.parts.actions(visit = visit, forms = review.actions())
      </footer>
    @endfor
  </section>
@endif
