@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.incident.LinkedText
@param PageWords words
@param String text
@param String by
<p class="written linked">@for(var piece : LinkedText.of(text, by, words.zone()))@if(piece.link())<a href="${piece.text()}" rel="noreferrer">${piece.text()}</a>@else${piece.text()}@endif@endfor</p>
