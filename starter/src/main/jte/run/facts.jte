@import dev.tasuki.runs.start.OneOff
@import dev.tasuki.runs.view.parts.RunLock
@import dev.tasuki.runs.view.ResultTable
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.RunScreen
@import java.time.Duration
@param Visit visit
@param RunScreen page
!{var words = visit.words(); var run = page.run();}
<section class="card pad stack">
  <dl class="properties">
    <dt>${words.text("web.runbook")}</dt><dd>@if(OneOff.is(run.runbook()))${words.text("one-off.title")}@else<a href="${PagePaths.runbook(run.runbook())}">${run.runbook()}</a>@endif</dd>
    @if(page.parent().isPresent())
      <dt>${words.text("web.run.parent")}</dt><dd><a href="${PagePaths.run(page.parent().get())}">${words.text("web.run.parent.open")}</a></dd>
    @endif
    @if(run.start().origin().isPresent())
      <dt>${words.text("web.run.finding")}</dt><dd><a href="${PagePaths.run(run.start().origin().get().diagnosis())}">${words.text("web.run.diagnosis")}</a></dd>
    @endif
    @if(page.incident().isPresent())
      <dt>${words.text("web.incident")}</dt><dd><a href="${PagePaths.incident(page.incident().get())}">${page.incident().get()}</a></dd>
    @endif
    <dt>${words.text("web.mode")}</dt><dd>${words.mode(run.start().mode().word())}</dd>
    <dt>${words.text("web.started")}</dt><dd>@template.parts.time(words = words, at = run.start().at())</dd>
    <dt>${words.text("web.duration")}</dt><dd>${words.span(Duration.between(run.start().at(), run.progress().ended().orElse(words.now())))}</dd>
    @if(run.start().alert().isPresent())
      !{var alert = run.start().alert().get();}
      <dt>${words.text("web.alert")}</dt>
      <dd>@if(PagePaths.isWeb(alert.link()))<a href="${alert.link()}" rel="noreferrer">${alert.name()}</a>@else${alert.name()}@endif</dd>
    @endif
    @for(var lock : run.open().locks())
      <dt>${words.text("web.lock")}</dt>
      <dd>${RunLock.shown(lock.key())} <span class="muted">${words.text(lock.held() ? "view.lock.held" : "view.lock.wanted")}</span></dd>
    @endfor
  </dl>
  @if(!run.start().parameters().isEmpty())
    <details class="more" id="parameters"><summary>${words.text("web.parameters")}</summary>@template.parts.values(words = words, values = words.parameters(run.start().parameters()))</details>
  @endif
  @if(!ResultTable.others(run.results().outputs()).isEmpty())
    <details class="more" id="outputs"><summary>${words.text("view.outputs")}</summary>@template.parts.values(words = words, values = ResultTable.others(run.results().outputs()))</details>
  @endif
  <div class="links">
    @if(!page.temporalUi().isEmpty())<a href="${page.temporalUi()}" rel="noreferrer">@template.parts.icon(name = "out")${words.text("web.run.temporal")}</a>@endif
    @if(page.evidence())@template.parts.evidence(visit = visit, of = PagePaths.run(run.id()))@endif
    <p class="code">${run.id()}</p>
  </div>
</section>
