@import dev.tasuki.runs.view.run.RunCard
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.runs.view.StepState
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.run.RunScreen
@param PageWords words
@param RunScreen page
@param RunCard told
<section class="card">
  <h2>${words.text("web.run.steps")}</h2>
  <ol class="steps">
    @for(var row : page.steps())
      !{var step = row.step(); var tone = row.tone(page.run()); var state = words.text("view.step." + step.state().word());}
      <li class="depth-${Math.min(row.depth(), 4)} ${row.took().isEmpty() ? "muted" : ""}">
        <span class="state" role="img" aria-label="${state}" title="${state}">@template.parts.icon(name = tone.icon(), tone = tone.style())</span>
        <div class="grow">
          <p title="${step.action()}">@if(row.child().isPresent())<a href="${PagePaths.run(row.child().get())}">${row.title()}</a>@else${row.title()}@endif</p>
          @if(!step.detailInWords().isEmpty() && step.detailText().argumentOf("loop.item-count", 0).isEmpty() && !step.kind().equals("finish"))<p class="muted detail">${row.detail(page.run(), words)}</p>@endif
          @if(step.link().isPresent())<p class="detail"><a href="${step.link().get()}" rel="noreferrer">${words.text("web.run.workflow")}</a></p>@endif
          @if(step.attempts() > 1)<p class="muted detail">${words.text("view.step.attempts", step.attempts())}</p>@endif
        </div>
        <svg class="bar ${tone.style()}" viewBox="0 0 1000 10" preserveAspectRatio="none" aria-hidden="true"><rect x="${row.from()}" width="${row.width()}" height="10"/></svg>
        <span class="took muted" title="${step.started().map(words::clock).orElse("")}">${row.took().map(words::span).orElse(step.state() == StepState.PENDING ? "" : state)}</span>
      </li>
    @endfor
  </ol>
  @if(page.run().leftOut().isPresent())
    <p class="row muted"><span>${words.text("web.items.folded")} <a href="${PagePaths.items(page.run().id(), "")}">${words.text("web.items.all")}</a></span></p>
  @endif
  @for(var note : told.notes())
    <p class="row muted sentence">${note}</p>
  @endfor
</section>
