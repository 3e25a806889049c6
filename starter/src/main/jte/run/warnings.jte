@import dev.tasuki.runs.view.asked.AskedCard
@import dev.tasuki.runs.view.asked.CardRow
@param AskedCard card
@for(var row : card.rows(CardRow.Place.WARNING))
  <div class="banner held">
    <div><strong>${row.label()}</strong><ul>@for(var line : row.lines())<li>${line}</li>@endfor</ul></div>
  </div>
@endfor
