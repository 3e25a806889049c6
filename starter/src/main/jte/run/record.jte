@import dev.tasuki.runs.view.run.RunCard
@import dev.tasuki.runs.view.RunView
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.run.StepRow
@param PageWords words
@param RunView run
@param RunCard told
<section class="card">
  <h2>${words.text("web.run.changes")} <span class="count">${run.changeCount() + run.progress().underWay().size()}</span></h2>
  @for(var change : told.changes())
    <div class="row">
      @template.parts.icon(name = change.alarming() ? "alert" : "bolt", tone = change.alarming() ? "bad" : "busy")
      <div class="grow">
        <p>${change.what()}</p>
        @for(var effect : change.effects())<p class="muted written">${effect}</p>@endfor
        <p class="muted facts">
          <span>@template.parts.time(words = words, at = change.at())</span>
          @if(!change.approved().isEmpty())<span>${change.approved()}</span>@endif
        </p>
      </div>
      <div class="end">
        @if(!change.doubt().isEmpty())@template.parts.badge(tone = change.alarming() ? Tone.BAD : Tone.BUSY, label = change.doubt())@endif
        @if(!change.undo().isEmpty())@template.parts.badge(tone = change.alarming() ? Tone.BAD : Tone.IDLE, label = change.undo())@endif
      </div>
    </div>
  @endfor
  @if(run.unchanged())
    <p class="row muted">${words.text(run.state().ended() ? "web.run.unchanged" : "web.run.unchanged.yet")}</p>
  @elseif(run.changeCount() > run.changes().size())
    <p class="row muted">${words.text("view.items.more-changes", run.changeCount() - run.changes().size())}</p>
  @endif
</section>
@if(!run.answers().isEmpty())
  <section class="card">
    <h2>${words.text("web.run.answers")}</h2>
    @for(var answer : run.answers())
      <div class="row">
        <span class="avatar" aria-hidden="true">${answer.person().isEmpty() ? "" : answer.person().substring(0, 1)}</span>
        <div class="grow">
          <p class="sentence"><strong>${words.text("view.answered." + answer.what(), answer.person())}</strong></p>
          @if(!answer.path().isEmpty())<p class="muted">${StepRow.title(run, answer.path(), words.language())}</p>@endif
          @if(!answer.reason().isEmpty())<p class="written">${answer.reason()}</p>@endif
          @template.parts.values(words = words, values = answer.fields())
        </div>
        <div class="end muted">@template.parts.time(words = words, at = answer.at())</div>
      </div>
    @endfor
  </section>
@endif
