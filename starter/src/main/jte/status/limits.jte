@import dev.tasuki.runs.start.Target
@import dev.tasuki.runs.view.parts.RunLock
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.status.StatusPage
@import dev.tasuki.starter.run.RunIds
@param Visit visit
@param StatusPage page
!{var words = visit.words(); var forms = page.forms();}
<section class="card">
  <h2>${words.text("web.status.breakers")}</h2>
  @template.parts.unknown(words = words, reading = page.breakers())
  @for(var breakers : page.breakers().value().stream().toList())
    @for(var breaker : breakers)
      <div class="row wraps">
        <div class="grow">
          <strong>${Target.after(breaker.runbook(), breaker.target())}</strong>
          <p class="muted">${words.text("web.status.breaker." + breaker.cause(), breaker.count())}</p>
          @if(breaker.until().isPresent())<p class="muted">${words.text("web.until", words.time(breaker.until().get()))}</p>@endif
        </div>
        @template.parts.actions(visit = visit, forms = forms.close(breaker))
      </div>
    @else
      <p class="row muted">${words.text("web.status.breakers.none")}</p>
    @endfor
  @endfor
</section>
<section class="card">
  <h2>${words.text("web.status.locks")}</h2>
  @template.parts.unknown(words = words, reading = page.locks())
  @for(var locks : page.locks().value().stream().toList())
    @for(var lock : locks.locks())
      <div class="row wraps">
        <div class="grow">
          <strong>${RunLock.shown(lock.key())}</strong>
          <p class="muted facts">
            @for(var holder : lock.holder().stream().toList())
              <span>@if(RunIds.isWhole(holder.run()))<a href="${PagePaths.run(holder.run())}">${holder.runbook()}</a>@else${words.text("web.status.lock.hidden")}@endif</span>
              <span>@template.parts.time(words = words, at = holder.since(), ago = true)</span>
            @endfor
            @if(lock.settled().isPresent())<span>${words.text("web.until", words.time(lock.settled().get()))}</span>@endif
            @if(!lock.queue().isEmpty())<span>${words.text("web.status.lock.queue", lock.queue().size())}</span>@endif
          </p>
        </div>
        @template.parts.actions(visit = visit, forms = forms.take(lock))
      </div>
    @else
      <p class="row muted">${words.text("web.status.locks.none")}</p>
    @endfor
    @template.parts.pager(visit = visit, more = locks.more() > 0)
  @endfor
</section>
