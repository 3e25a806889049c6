@import dev.tasuki.runs.signed.SwitchScope
@import dev.tasuki.runs.start.Target
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.status.StatusPage
@param Visit visit
@param StatusPage page
!{var words = visit.words(); var forms = page.forms();}
!{var stopped = page.everythingPaused().isPresent() || page.switches().value().map(it -> it.lost()).orElse(false);}
!{var unknown = page.switches().failure().isPresent();}
@template.parts.layout(visit = visit, title = words.text("web.nav.status"), section = "status", every = 15, body = @`
  <header class="top"><div class="grow"><h1>${words.text("web.nav.status")}</h1></div></header>
  <div class="stack" id="switches" data-live>
    @if(page.lacksWorker())<p class="banner bad" role="alert">@template.parts.icon(name = "alert")<strong>${words.text("web.status.no-worker")}</strong></p>@endif
    <section class="card row wraps hero">
      <span class="tile ${stopped ? "bad" : unknown || page.lacksWorker() ? "idle" : "good"}">@template.parts.icon(name = stopped || unknown ? "alert" : "check")</span>
      <div class="grow">
        <h2>${words.text(stopped ? "web.status.stopped" : unknown ? "web.status.unknown" : "web.status.running")}</h2>
        @if(page.everythingPaused().isPresent())
          !{var pause = page.everythingPaused().get();}
          <p>${pause.by()}, ${words.time(pause.since())}: ${words.said(pause.reasonText())}</p>
          <p class="muted">${words.text("web.status.resumers", pause.resumedBy().size(), pause.resumers())} ${String.join(", ", pause.resumedBy())}</p>
        @else
          <p class="muted">${words.text(stopped ? "web.status.lost" : "web.status.running.about")}</p>
        @endif
      </div>
      @template.parts.actions(visit = visit, forms = page.everythingPaused().map(forms::resume).orElseGet(forms::killSwitch))
    </section>
    <div class="pairs">
      @template.status.switches(visit = visit, page = page)
      @template.status.limits(visit = visit, page = page)
      @template.status.duty(visit = visit, page = page)
    </div>
    <section class="card">
      <h2>${words.text("web.status.readiness")}</h2>
      @template.parts.unknown(words = words, reading = page.readiness())
      @for(var night : page.readiness().value().stream().toList())
        @if(night.isEmpty())
          <p class="row muted">${words.text("web.status.readiness.none")}</p>
        @else
          !{var report = night.get(); var good = report.failing() == 0 && report.checked() == report.planned();}
          <div class="row">
            @template.parts.icon(name = good ? "check" : "alert", tone = good ? "good" : "held")
            <p class="grow">${words.text("web.status.readiness.summary", words.time(report.night()), report.checked(), report.planned(), report.tried(), report.failing())}</p>
          </div>
          @for(var finding : report.findings())
            <div class="row">
              <div class="grow">
                <a class="title" href="${finding.run().map(PagePaths::run).orElse(PagePaths.runbook(finding.runbook()))}">${Target.after(finding.runbook(), finding.target())}</a>
                <p class="muted">${finding.why()}</p>
              </div>
            </div>
          @endfor
        @endif
      @endfor
    </section>
  </div>
`)
