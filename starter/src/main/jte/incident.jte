@import dev.tasuki.incidents.report.ResponseTimes
@import dev.tasuki.incidents.text.IncidentTimeline
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.incident.IncidentScreen
@import java.time.Duration
@param Visit visit
@param IncidentScreen page
!{var words = visit.words(); var incident = page.incident();}
@template.parts.layout(visit = visit, title = incident.id() + " " + incident.opening().title(), section = "incidents", every = incident.closed().isPresent() ? 0 : 4, body = @`
  @template.incident.head(words = words, incident = incident, report = false)
  <div class="columns aside-between">
    <div class="stack">
      <section class="card">
        <div id="state" class="pad stack" data-live>@template.incident.state(words = words, incident = incident)</div>
        @if(!page.first().isEmpty())
          <footer id="first" data-live>@template.parts.actions(visit = visit, forms = page.first())</footer>
        @endif
      </section>
      <div id="work" class="stack" data-live>@template.incident.work(visit = visit, page = page)</div>
    </div>
    <aside class="stack">
      <section class="card pad stack" id="facts" data-live>
        <dl class="properties">
          <dt>${words.text("web.incident.commander")}</dt><dd>${incident.commander().map(it -> it.by()).orElse("–")}</dd>
          @if(!incident.deputy().isEmpty())<dt>${words.text("web.incident.deputy")}</dt><dd>${incident.deputy()}</dd>@endif
          @if(!incident.opening().service().isEmpty())<dt>${words.text("web.incident.service")}</dt><dd>${incident.opening().service()}</dd>@endif
          @if(!incident.opening().targets().isEmpty())<dt>${words.text("web.target")}</dt><dd>${String.join(", ", incident.opening().targets())}</dd>@endif
          <dt>${words.text("web.incident.detected")}</dt><dd>@template.parts.time(words = words, at = incident.detected())</dd>
          <dt>${words.text("web.duration")}</dt>
          <dd>${words.span(ResponseTimes.of(incident).resolve().orElse(Duration.between(incident.detected(), incident.closed().map(it -> it.at()).orElse(words.now()))))}</dd>
        </dl>
        <div class="links">
          @for(var link : incident.links().entrySet())
            @if(PagePaths.isWeb(link.getValue()))
              <a href="${link.getValue()}" rel="noreferrer">@template.parts.icon(name = "out")${link.getKey()}</a>
            @else
              <p>${link.getKey()}: ${link.getValue()}</p>
            @endif
          @endfor
          @if(incident.closed().isEmpty())
            <a href="/console/runbooks?incident=${incident.id()}">@template.parts.icon(name = "play")${words.text("web.incident.start")}</a>
          @endif
          <a href="/console/history?incident=${incident.id()}">@template.parts.icon(name = "history")${words.text("web.nav.history")}</a>
          @if(page.evidence())@template.parts.evidence(visit = visit, of = PagePaths.incident(incident.id()))@endif
        </div>
      </section>
      <div id="more" data-live>@template.parts.actions(visit = visit, forms = page.more(), style = "listed card")</div>
    </aside>
    <section class="card" id="timeline" data-live>
      <h2>${words.text("web.incident.timeline")}</h2>
      <ol class="timeline">
        @for(var line : IncidentTimeline.of(incident, words.language()).reversed())
          !{var entry = line.entry();}
          <li class="${IncidentScreen.leads(entry) ? "leads" : null}">
            @template.parts.time(words = words, at = entry.at())
            @template.incident.linked(words = words, text = line.text(), by = entry.by())
          </li>
        @endfor
      </ol>
    </section>
  </div>
`)
