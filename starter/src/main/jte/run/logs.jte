@import dev.tasuki.runs.output.OutputChannel
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.run.OutputScreen
@import dev.tasuki.starter.console.run.StepRow
@param PageWords words
@param OutputScreen output
@param boolean searched = false
@for(var log : output.logs())
  <div class="row">
    <div class="grow script-log">
      <p class="facts">
        <span title="${log.step()}"><strong>${StepRow.title(output.run(), log.step(), words.language())}</strong></span>
        @if(!log.place().isEmpty())<span>${log.place()}</span>@endif
        <span class="muted">@template.parts.time(words = words, at = log.started())</span>
        @if(searched || output.isShortened(log))<span><a href="${PagePaths.run(output.run().id())}/output?log=${log.id()}">${words.text("web.output.whole")}</a></span>@endif
      </p>
      @if(!log.lines().isEmpty())
        <pre>@for(var line : output.lines(log))<span class="${line.channel() == OutputChannel.STDERR ? "stderr" : null}" title="${line.channel() == OutputChannel.STDERR ? "stderr" : null}">${line.text() + "\n"}</span>@endfor</pre>
      @endif
      @if(log.withheld().isPresent())
        <p class="muted">${words.said(log.withheld().get().text())}</p>
      @elseif(log.lines().isEmpty())
        <p class="muted">${words.text("web.output.none")}</p>
      @endif
    </div>
  </div>
@else
  <p class="row muted">${words.text(searched ? "web.output.not-found" : "web.output.none")}</p>
@endfor
