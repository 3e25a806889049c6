@import dev.tasuki.runs.start.Target
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.alert.AlertsPage
@param Visit visit
@param AlertsPage page
!{var words = visit.words();}
@template.parts.layout(visit = visit, title = words.text("web.nav.alerts"), section = "alerts", every = 15, body = @`
  <header class="top"><div class="grow"><h1>${words.text("web.nav.alerts")}</h1><p class="muted">${words.text("web.alerts.about")}</p></div></header>
  <div class="card" id="alerts" data-live>
    @for(var entry : page.entries())
      !{var what = entry.what(); var tone = AlertsPage.tone(entry);}
      <div class="row">
        @template.parts.icon(name = "alerts", tone = tone.style())
        <div class="grow">
          @if(what.run().isEmpty())<strong>${what.alert().isEmpty() ? what.integration() : what.alert()}</strong>@else<a class="title" href="${PagePaths.run(what.run())}">${what.alert()}</a>@endif
          @if(what.outcome().equals("unmatched"))<p>${words.text("web.alerts.unmatched.about")}</p>@endif
          @if(!entry.messageText().isEmpty())<p class="sentence">${entry.messageText().in(words.language())}</p>@endif
          <p class="muted facts">
            @for(String fact : java.util.List.of(what.integration(), what.severity(), Target.shown(what.target()), what.runbook()))@if(!fact.isEmpty())<span>${fact}</span>@endif@endfor
            @if(entry.count() > 1)<span>${words.text("web.alerts.times", entry.count())}</span>@endif
          </p>
        </div>
        <div class="end">
          @template.parts.badge(tone = tone, label = words.text(AlertsPage.outcomeKey(entry)))
          <span class="muted">@template.parts.time(words = words, at = entry.last(), ago = true)</span>
        </div>
      </div>
    @else
      <p class="row muted">${words.text("web.alerts.none")}</p>
    @endfor
    @template.parts.pager(visit = visit, more = page.more())
  </div>
`)
