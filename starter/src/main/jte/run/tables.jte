@import dev.tasuki.runs.view.ResultTable
@import dev.tasuki.runs.view.RunView
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param RunView run
!{int most = 200;}
@for(var table : ResultTable.of(run.results().outputs()))
  <section class="card">
    <h2 class="with-link"><span>${words.text("view.table", table.name(), table.rows().size())}</span><a href="${PagePaths.table(run.id(), table.name())}">${words.text("web.table.csv")}</a></h2>
    <div class="result-table" tabindex="0" role="group" aria-label="${table.name()}">
      <table>
        <thead><tr>@for(String column : table.columns())<th scope="col">${column}</th>@endfor</tr></thead>
        <tbody>
          @for(var row : table.rows().stream().limit(most).toList())
            <tr>@for(Object cell : row)<td>${ResultTable.text(cell)}</td>@endfor</tr>
          @endfor
        </tbody>
      </table>
    </div>
    @if(table.rows().size() > most)<footer class="muted">${words.text("web.table.more", most)}</footer>@endif
  </section>
@endfor
