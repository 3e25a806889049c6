@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.RunScreen
@import dev.tasuki.starter.console.run.StepRow
@param Visit visit
@param RunScreen page
!{var words = visit.words(); var run = page.run();}
@for(var held : page.held())
  <section class="card request held">
    <header>@template.parts.icon(name = "alert")<span class="grow">${words.text("inbox.held")}</span>@template.parts.time(words = words, at = held.what().since(), ago = true)</header>
    <div class="pad stack">
      <h2>${StepRow.title(run, held.what().path(), words.language())}</h2>
      <p class="written sentence">${words.said(held.what().whyText())} <span class="code">${held.what().code()}</span></p>
      @if(held.what().unknown())<p class="banner bad">${words.ofRuns("held.unknown")}</p>@endif
    </div>
    <footer>
      @if(held.actions().isEmpty())<p class="muted">${words.text("not-yours")}</p>@endif
      @template.parts.actions(visit = visit, forms = held.actions())
    </footer>
  </section>
@endfor
@for(var pause : page.pauses())
  <p class="banner waiting"><span>${words.said(pause.inWords())} <strong>${words.text("approval.paused")}</strong></span></p>
@endfor
@for(var approval : page.approvals())
  @template.run.approval(visit = visit, run = run, question = approval.what(), actions = approval.actions())
@endfor
@for(var form : page.forms())
  <section class="card request waiting">
    <header>@template.parts.icon(name = "form")<span class="grow">${words.text("inbox.form")} · ${String.join(", ", form.what().who())}</span>
      @if(form.what().expires().isPresent())<span>${words.text("until", words.time(form.what().expires().get()))}</span>@endif
    </header>
    <div class="pad stack">
      <h2 class="written">${words.said(form.what().promptText())}</h2>
      @for(var action : form.actions())
        @template.parts.form(visit = visit, form = action)
      @else
        <p class="muted">${words.text("not-yours")}</p>
      @endfor
    </div>
  </section>
@endfor
@if(page.review().isPresent())
  !{var review = page.review().get();}
  <section class="card">
    <h2>${words.text("review")}</h2>
    @template.parts.unknown(words = words, reading = review.what())
    @for(var known : review.what().value().stream().toList())
      @for(var gate : known.gates())
        <div class="row"><div class="grow"><strong>${gate.ask()}</strong><p class="muted">${gate.person()}: ${gate.reason()}</p></div></div>
      @endfor
      <footer>
        @if(known.review().isPresent())
          <p>${words.text("review.done", known.review().get().person().name(), known.review().get().note())}</p>
        @elseif(review.actions().isEmpty())
          <p class="muted">${words.text("review.open")}</p>
        @endif
        @template.parts.actions(visit = visit, forms = review.actions())
      </footer>
    @endfor
  </section>
@endif
