@import dev.tasuki.runs.view.asked.CardRow
@import java.util.List
@param List<CardRow> rows
!{var shown = rows.stream().filter(row -> row.place() != CardRow.Place.WARNING).toList();}
@if(!shown.isEmpty())
  <p class="muted facts">@for(var row : shown)<span>${row.plain()}</span>@endfor</p>
@endif
