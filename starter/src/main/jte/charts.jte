@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.history.HistoryPage
@import java.util.List
@param PageWords words
@param HistoryPage page
<div class="charts">
  @if(page.times().failure().isPresent())
    <section class="card"><h2>${words.text("web.nav.incidents")}</h2>@template.parts.unknown(words = words, reading = page.times())</section>
  @endif
  @for(var chart : page.times().value().orElse(List.of()))
    <section class="card pad chart">
      <h2>${words.text("web.chart." + chart.name())}</h2>
      @if(chart.spread().isEmpty())
        <p class="figure muted">–</p><p class="muted">${words.text("web.chart.none")}</p>
      @else
        !{var spread = chart.spread().get(); var slots = Math.max(8, chart.bars().size());}
        <p class="figure">${words.span(spread.median())}</p>
        <p class="muted">${words.text("web.chart.spread", spread.incidents(), words.span(spread.p90()))}</p>
        <svg class="columns-chart" viewBox="0 0 ${slots * 10} 100" preserveAspectRatio="none" role="group" aria-label="${words.text("web.chart." + chart.name())}">
          @for(int at = 0; at < chart.bars().size(); at++)
            !{var bar = chart.bars().get(at);}
            <a href="${PagePaths.incident(bar.incident().id())}">
              <rect x="${at * 10 + 1}" y="${100 - chart.height(bar.time())}" width="8" height="${chart.height(bar.time())}"><title>${bar.incident().id()} ${bar.incident().opening().title()}: ${words.span(bar.time())}</title></rect>
            </a>
          @endfor
          <path d="M0 ${Math.max(0, 100 - chart.height(spread.median()))}h${slots * 10}"/>
        </svg>
        <p class="muted axis"><span>${words.day(chart.bars().getFirst().incident().opened())} – ${words.day(chart.bars().getLast().incident().opened())}</span><span>${words.text("web.chart.longest", words.span(chart.longest()))}</span></p>
      @endif
    </section>
  @endfor
  @for(var runs : page.runs().value().stream().toList())
    <section class="card pad chart">
      <h2>${words.text("web.chart.outcomes")}</h2>
      @for(var one : runs.outcomes())
        <p class="axis"><span class="cut">${one.title()}</span><span class="muted">${one.runs()}</span></p>
        <svg class="shares" viewBox="0 0 1000 10" preserveAspectRatio="none" role="group" aria-label="${one.title()}">
          @for(var share : one.shares())
            <rect class="${share.tone().style()}" x="${share.from()}" width="${share.width()}" height="10"><title>${words.text("web.chart.outcome." + share.tone().style())}: ${share.runs()}</title></rect>
          @endfor
        </svg>
      @else
        <p class="figure muted">–</p><p class="muted">${words.text("web.chart.no-ends")}</p>
      @endfor
      @if(!runs.outcomes().isEmpty())
        <p class="legend">@for(String tone : List.of("good", "unverified", "looked", "skipped", "bad"))<span class="${tone}">${words.text("web.chart.outcome." + tone)}</span>@endfor</p>
      @endif
    </section>
  @endfor
</div>
