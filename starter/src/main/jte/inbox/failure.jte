@import dev.tasuki.protocol.api.OpenFailure
@import dev.tasuki.runs.start.Target
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.inbox.OpenProblems
@import dev.tasuki.starter.failure.FixStarts
@param Visit visit
@param OpenFailure failure
!{var words = visit.words(); var run = failure.run(); var headline = OpenProblems.headline(failure, words);}
<article class="failure bad">
  <p class="muted facts">
    @if(!Target.shown(run.target()).isEmpty())<span><strong>${run.target()}</strong> (${failure.environment()})</span>@endif
    @if(!failure.object().isEmpty() && !failure.object().equals(headline))<span><strong>${failure.object()}</strong></span>@endif
    @for(var alert : failure.alertCounts())
      <span><a href="${PagePaths.run(alert.run())}">${alert.name()}</a>@if(alert.count() > 1) ×${alert.count()}@endif</span>
    @endfor
    <span>${words.text("web.failure.began")} @template.parts.time(words = words, at = failure.since(), ago = true)</span>
  </p>
  <h3><a class="title clamped" href="${PagePaths.run(run.id())}">${words.withLocalTimes(headline)}</a></h3>
  @if(!failure.harm().isEmpty() && !failure.harm().equals(headline))<p class="harm">${words.withLocalTimes(failure.harm())}</p>@endif
  @if(!failure.cause().isEmpty())
    @if(!failure.cause().equals(headline))<p class="clamped">${words.withLocalTimes(failure.cause())}</p>@endif
    @if(failure.basis().isPresent())<p class="muted">${words.text("view.finding.basis")}: ${words.withLocalTimes(failure.basis().get())}</p>@endif
  @elseif(run.state().equals("waiting") || run.state().equals("held"))
    <p class="muted">${words.text("web.failure.open.stands", words.state(run.shownState()))}</p>
  @elseif(run.ended().isEmpty())
    <p class="muted">${words.text("web.failure.open." + (run.mode().equals("execute") ? "fixing" : "looking"))}</p>
  @elseif(failure.headline().isEmpty())
    <p class="muted">${words.text("web.failure.unread")}</p>
  @endif
  <div class="actions">
    @for(var offer : failure.fixes())
      @template.parts.offer(visit = visit, run = run.id(), offer = offer)
    @endfor
    @for(var fix : failure.fixRun().stream().toList())
      <a class="button ${fix.ended().isEmpty() ? "primary" : ""}" href="${PagePaths.run(fix.id())}">${words.text(fix.ended().isEmpty() ? "web.failure.fix.open" : "web.failure.fix.last", words.state(fix.shownState()))}</a>
    @endfor
    <a class="button" href="${PagePaths.run(run.id())}">${words.text(run.mode().equals("execute") ? "web.failure.run" : "web.failure.finding")}</a>
  </div>
  @if(failure.fixes().stream().anyMatch(it -> it.unavailable().isEmpty() && FixStarts.isFix(it)))<p class="muted">${words.text("web.failure.fix.next")}</p>@endif
</article>
