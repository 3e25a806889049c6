@import dev.tasuki.protocol.api.DelayedStart
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.Reading
@import java.util.List
@param PageWords words
@param Reading<List<DelayedStart>> starts
@if(starts.value().filter(List::isEmpty).isEmpty())
  !{var all = starts.value().orElse(List.of());}
  <section class="card" id="delayed">
    <h2 class="with-link"><span>${words.text("delayed.title")} @if(!all.isEmpty())<span class="count">${all.size()}</span>@endif</span><a href="${PagePaths.delayedStarts()}">${words.text("web.delayed.all")}</a></h2>
    @template.parts.unknown(words = words, reading = starts)
    @for(var start : all.stream().limit(5).toList())
      <div class="row">@template.delayed.start(words = words, start = start)</div>
    @endfor
  </section>
@endif
