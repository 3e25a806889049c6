@import dev.tasuki.runs.finding.SeriesChart
@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param SeriesChart chart
<figure class="series">
  <figcaption class="axis"><strong class="sentence">${chart.title()}</strong><span class="muted">${words.text("web.series.values", chart.highest(), chart.last())}</span></figcaption>
  <svg viewBox="0 0 ${SeriesChart.WIDTH} ${SeriesChart.HEIGHT}" preserveAspectRatio="none" role="img" aria-label="${chart.title()}: ${words.text("web.series.values", chart.highest(), chart.last())}">
    <polygon points="0,${SeriesChart.HEIGHT} ${chart.points()} ${SeriesChart.WIDTH},${SeriesChart.HEIGHT}"/>
    <path class="idle" d="M0 ${chart.usual()}h${SeriesChart.WIDTH}"/>
    @if(chart.onset().isPresent())<path class="bad" d="M${chart.onset().getAsDouble()} 0v${SeriesChart.HEIGHT}"/>@endif
    @for(double at : chart.changes())<path class="good" d="M${at} 0v${SeriesChart.HEIGHT}"/>@endfor
    <polyline points="${chart.points()}"/>
  </svg>
  <p class="muted axis"><span>${words.clock(chart.from())}</span><span>${words.clock(chart.until())}</span></p>
  <p class="legend">
    <span class="idle">${words.text(chart.limit() ? "web.series.limit" : "web.series.usual")}</span>
    @if(chart.onset().isPresent())<span class="bad">${words.text(chart.limit() ? "web.series.fired" : "web.series.onset")}</span>@endif
    @if(!chart.changes().isEmpty())<span class="good">${words.text("web.series.change")}</span>@endif
  </p>
</figure>
