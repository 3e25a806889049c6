@import dev.tasuki.protocol.api.ScheduleSummary
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.Tone
@param PageWords words
@param ScheduleSummary schedule
@if(schedule.problem().isPresent())
  <p>${words.said(schedule.problemInWords())}</p>
  <p class="muted">${words.said(schedule.failuresInWords())}</p>
@endif
@if(schedule.outlook().isPresent())<p>${words.said(schedule.outlookInWords())}</p>@endif
@if(!schedule.results().isEmpty())
  <details id="results-${schedule.id()}">
    <summary class="muted">${words.said(schedule.resultsInWords())}</summary>
    @for(var result : schedule.results())
      <p class="facts">
        <span>@if(result.run().isPresent())<a href="${PagePaths.run(result.run().get())}">${schedule.time(result.at())}</a>@else${schedule.time(result.at())}@endif</span>
        @template.parts.badge(tone = Tone.of(result), label = words.said(result.inWords()))
        <span class="muted">${words.said(result.messageText())}</span>
      </p>
    @endfor
  </details>
@elseif(!schedule.runbook().isEmpty())
  <p class="muted">${words.said(schedule.resultsInWords())}</p>
@endif
