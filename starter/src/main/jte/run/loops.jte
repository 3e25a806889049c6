@import dev.tasuki.runs.view.RunView
@import dev.tasuki.runs.view.loop.LoopCard
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@param Visit visit
@param RunView run
!{var words = visit.words();}
@for(var card : LoopCard.of(run, words.language(), words::withLocalTimes))
  <section class="card">
    <h2>${card.title()}</h2>
    <p class="row wraps"><strong class="grow">${card.counts()}</strong><a href="${PagePaths.items(run.id(), "")}">${words.text("web.items.all")}</a></p>
    @if(card.loop().items().isEmpty())
      @for(var row : card.rows())
        <div class="row">
          @template.parts.icon(name = Tone.of(row.state()).icon(), tone = Tone.of(row.state()).style())
          <div class="grow">
            <p><a href="${PagePaths.items(run.id(), row.state().word())}">${row.label()}</a> ${row.names()}</p>
            @if(!row.detail().isEmpty())<p class="muted written">${row.detail()}</p>@endif
          </div>
        </div>
      @endfor
    @endif
    @for(var item : card.loop().items())
      <div class="row">
        @template.parts.icon(name = Tone.of(item.state()).icon(), tone = Tone.of(item.state()).style())
        <div class="grow">
          <p><a href="${PagePaths.item(run.id(), item.path())}">${item.name()}</a> <span class="muted">${LoopCard.state(run, item.state(), words.language())}</span></p>
          @if(!item.detailText().isEmpty())<p class="muted written">${words.said(item.detailText())}</p>@endif
        </div>
      </div>
    @endfor
  </section>
@endfor
@if(run.loops().stream().anyMatch(loop -> !loop.items().isEmpty()))
  @template.parts.pager(visit = visit, more = run.loops().stream().anyMatch(loop -> loop.more()))
@endif
