@import dev.tasuki.runs.view.asked.ScriptCard
@import java.util.List
@param List<ScriptCard> scripts
@for(var script : scripts)
  <div class="listings">
    <h3>${script.title()}</h3>
    @for(var listing : script.listings())
      <p class="muted">${listing.label()}</p>
      <pre>@for(String line : listing.text().lines().toList())<code>${line}</code>@endfor</pre>
    @endfor
  </div>
@endfor
