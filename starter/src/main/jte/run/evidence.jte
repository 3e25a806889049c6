@import dev.tasuki.runs.view.FindingCard
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.run.RunScreen
@import java.util.List
@param PageWords words
@param RunScreen page
@param FindingCard card
@if(card.route().size() > 1)
  <ol class="route" aria-label="${words.text("web.finding.route")}">@for(String object : card.route())<li><span>${object}</span></li>@endfor</ol>
@endif
@for(var chart : page.charts())
  @template.parts.series(words = words, chart = chart)
@endfor
@template.run.lines(words = words, title = "web.finding.evidence", lines = card.evidence())
@template.run.lines(words = words, title = "web.finding.others", lines = card.otherCauses())
!{var changes = page.run().results().finding().map(it -> it.changes()).orElse(List.of());}
@if(!changes.isEmpty() || !card.leads().isEmpty() || !card.unchecked().isEmpty() || !card.commands().isEmpty())
  <details class="more" id="finding-more">
    <summary>${words.text("web.finding.more")}</summary>
    <div class="stack">
      @if(!card.commands().isEmpty())
        <div><h3>${words.text("web.finding.commands")}</h3>@for(String command : card.commands())<pre class="command">${command}</pre>@endfor</div>
      @endif
      @if(!changes.isEmpty())
        <div>
          <h3>${words.text("web.finding.changes")}</h3>
          <ul>
            @for(var change : changes)
              <li>
                @template.parts.time(words = words, at = change.at()) <strong>${change.object()}</strong>
                @if(!change.before().equals(change.after()))<span class="code">${change.field()}: ${change.before()} → ${change.after()}</span>@elseif(change.after().isEmpty() && !change.field().isEmpty())<span class="code">${change.field()}</span>@endif
                @if(!change.by().isEmpty())<span class="muted">${words.text("web.by", change.by())}</span>@endif
              </li>
            @endfor
          </ul>
        </div>
      @endif
      @template.run.lines(words = words, title = "web.finding.leads", lines = card.leads())
      @template.run.lines(words = words, title = "web.finding.unchecked", lines = card.unchecked())
    </div>
  </details>
@endif
