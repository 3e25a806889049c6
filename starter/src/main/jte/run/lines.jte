@import dev.tasuki.starter.console.PageWords
@import java.util.List
@param PageWords words
@param String title
@param List<String> lines
@if(!lines.isEmpty())
  <div><h3>${words.text(title)}</h3><ul>@for(String line : lines)<li>${words.withLocalTimes(line)}</li>@endfor</ul></div>
@endif
