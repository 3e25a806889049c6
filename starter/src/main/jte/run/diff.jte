@import dev.tasuki.runs.view.asked.DiffLine
@import java.util.List
@param List<DiffLine> lines
<pre class="diff" tabindex="0">@for(var line : lines)<code class="${line.kind().word()}">${line.text()}</code>@endfor</pre>
