@import dev.tasuki.runs.view.RunView
@import dev.tasuki.runs.view.UndoState
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.run.StepRow
@param PageWords words
@param RunView run
<section class="card">
  <h2>${words.text("run.changes")} <span class="count">${run.changes().size()}</span></h2>
  @for(var change : run.changes())
    !{var failed = change.undo() == UndoState.DEBT;}
    <div class="row">
      @template.parts.icon(name = change.certain() && !failed ? "bolt" : "alert", tone = change.certain() && !failed ? "busy" : "bad")
      <div class="grow">
        <p>${change.what().isEmpty() ? change.action() : change.what()}</p>
        <p class="muted facts">
          <span>@template.parts.time(words = words, at = change.at())</span>
          @if(!change.approvedBy().isEmpty())<span>${words.ofRuns("step.approved", String.join(", ", change.approvedBy()))}</span>@endif
        </p>
      </div>
      <div class="end">
        @if(!change.certain())@template.parts.badge(tone = Tone.BAD, label = words.text("run.uncertain"))@endif
        @if(change.undo() != UndoState.REGISTERED || !run.state().ended())
          @template.parts.badge(tone = failed ? Tone.BAD : Tone.IDLE, label = words.ofRuns("undo." + change.undo().word()))
        @endif
      </div>
    </div>
  @else
    <p class="row muted">${words.text(run.state().ended() ? "run.unchanged" : "run.unchanged.yet")}</p>
  @endfor
</section>
@if(!run.answers().isEmpty())
  <section class="card">
    <h2>${words.text("run.answers")}</h2>
    @for(var answer : run.answers())
      <div class="row">
        <span class="avatar" aria-hidden="true">${answer.person().isEmpty() ? "" : answer.person().substring(0, 1)}</span>
        <div class="grow">
          <p class="sentence"><strong>${words.ofRuns("answered." + answer.what(), answer.person())}</strong></p>
          @if(!answer.path().isEmpty())<p class="muted">${StepRow.title(run, answer.path(), words.language())}</p>@endif
          @if(!answer.reason().isEmpty())<p class="written">${answer.reason()}</p>@endif
          @template.parts.values(words = words, values = answer.fields())
        </div>
        <div class="end muted">@template.parts.time(words = words, at = answer.at())</div>
      </div>
    @endfor
  </section>
@endif
