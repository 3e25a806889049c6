@import dev.tasuki.incidents.text.IncidentText
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.incident.IncidentScreen
@param Visit visit
@param IncidentScreen.Report page
!{var words = visit.words(); var incident = page.incident();}
@template.parts.layout(visit = visit, title = incident.id() + " " + words.text("web.report"), section = "incidents", body = @`
  @template.incident.head(words = words, incident = incident, report = true)
  <div class="columns aside-first">
    <article class="card paper">
      <h2>${page.text().headline()}</h2>
      @for(var block : page.blocks())
        @if(block.getFirst().layout() == IncidentText.Layout.ROW)
          <table>
            @for(var row : block)
              <tr><th scope="row">${row.heading()}</th><td>@for(String line : row.lines())<p>${line}</p>@endfor</td></tr>
            @endfor
          </table>
          @if(page.chart().isPresent())
            <div class="stack" id="chart">
              @template.parts.series(words = page.words(), chart = page.chart().get().series())
              <p class="muted">${page.chart().get().period()} ${page.chart().get().recovery()}</p>
            </div>
          @endif
        @else
          @if(block.getFirst().layout() == IncidentText.Layout.NEW_PAGE)<hr>@endif
          <h3>${block.getFirst().heading()}</h3>
          <ul>@for(String line : block.getFirst().lines())<li>${line}</li>@endfor</ul>
        @endif
      @endfor
    </article>
    <aside class="stack">
      <section class="card pad stack">
        @if(incident.signature().isPresent())
          <p class="banner good">${words.text("web.report.signed", incident.signature().get().by(), words.time(incident.signature().get().at()))}</p>
        @else
          <p>@template.parts.badge(tone = Tone.WAITING, label = words.text("web.report.draft"))</p>
          @if(incident.closed().isEmpty())<p class="muted">${words.text("web.report.close-first")}</p>@endif
          @if(!incident.missingFields().isEmpty())
            <p class="muted">${words.text("web.report.missing", String.join(", ", incident.missingFields().stream().map(name -> words.text("web.incident.field." + name)).toList()))}</p>
          @endif
        @endif
        <a class="button" href="${PagePaths.incident(incident.id())}/report.pdf">@template.parts.icon(name = "download")${words.text("web.report.pdf")}</a>
      </section>
      @template.parts.actions(visit = visit, forms = page.actions(), style = "listed card")
    </aside>
  </div>
`)
