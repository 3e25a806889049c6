@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.runbook.RunbookActivity
@import java.time.Duration
@param PageWords words
@param String runbook
@param RunbookActivity activity
<section class="card" id="runs">
  <h2 class="with-link"><span>${words.text("web.runbook.runs")}</span><a href="${PagePaths.historyOfRunbook(runbook)}">${words.text("web.runbook.runs.all")}</a></h2>
  @template.parts.unknown(words = words, reading = activity.past())
  @for(var past : activity.past().value().stream().toList())
    @for(var run : past.latest())
      !{var tone = Tone.ofRun(run.shownState(), run.mode());}
      <div class="row">
        @template.parts.icon(name = tone.icon(), tone = tone.style())
        <div class="grow">
          <a class="title" href="${PagePaths.run(run.id())}">@template.parts.time(words = words, at = run.started())</a>
          @if(past.results().containsKey(run.id()))<p>${past.results().get(run.id())}</p>@endif
          <p class="muted facts">
            @template.parts.target(name = run.target())
            <span>${words.mode(run.mode())}</span><span>${words.text("web.by", run.accountable())}</span>
            @if(run.ended().isPresent())<span>${words.span(Duration.between(run.started(), run.ended().get()))}</span>@endif
          </p>
        </div>
        <div class="end">@template.parts.badge(tone = tone, label = words.state(run.shownState(), run.mode()))</div>
      </div>
    @else
      <p class="row muted">${words.text("web.runbook.runs.none")}</p>
    @endfor
    @if(!past.figures().isEmpty())
      <footer>
        <p class="kind">${words.text("web.runbook.figures", past.counted())}</p>
        @for(var figures : past.figures())
          <p class="facts">
            <strong>${words.mode(figures.mode())}</strong>
            @for(var state : figures.states())@template.parts.badge(tone = Tone.ofRun(state.getKey(), figures.mode()), label = words.state(state.getKey(), figures.mode()) + ": " + state.getValue())@endfor
            <span class="muted">${words.text("web.runbook.durations", words.span(figures.median()), words.span(figures.longest()))}</span>
          </p>
        @endfor
      </footer>
    @endif
  @endfor
</section>
