@import dev.tasuki.runs.signed.SwitchScope
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.status.StatusPage
@param Visit visit
@param StatusPage page
!{var words = visit.words(); var forms = page.forms();}
<section class="card">
  <h2>${words.text("web.status.pauses")}</h2>
  @template.parts.unknown(words = words, reading = page.switches())
  @for(var switches : page.switches().value().stream().toList())
    @for(var pause : switches.paused().stream().filter(it -> it.scope() != SwitchScope.EVERYTHING).toList())
      <div class="row wraps">
        <div class="grow">
          @if(pause.scope() == SwitchScope.RUN)<a class="title" href="${PagePaths.run(pause.name())}">${pause.name()}</a>@else<strong>${pause.name()}</strong>@endif
          <p class="muted">${pause.by()}, ${words.time(pause.since())}: ${pause.reason()}</p>
        </div>
        @template.parts.actions(visit = visit, forms = forms.resume(pause))
      </div>
    @else
      <p class="row muted">${words.text("web.status.pauses.none")}</p>
    @endfor
  @endfor
  @if(forms.executes())<footer>@template.parts.actions(visit = visit, forms = forms.pauseTarget())</footer>@endif
</section>
<section class="card">
  <h2>${words.text("web.status.freezes")}</h2>
  @template.parts.unknown(words = words, reading = page.switches())
  @for(var switches : page.switches().value().stream().toList())
    @for(var freeze : switches.freezes())
      <div class="row wraps">
        <div class="grow">
          <strong>${freeze.name()}</strong>
          @template.parts.badge(tone = freeze.on() ? Tone.BUSY : Tone.IDLE, label = words.text(freeze.on() ? "web.status.freeze.on" : "web.status.freeze.off"))
          <p>${freeze.reason()}</p>
          <p class="muted facts">
            <span>${freeze.places().isEmpty() ? words.text("web.status.everywhere") : String.join(", ", freeze.places())}</span>
            <span>${freeze.until().map(at -> words.text("web.until", words.time(at))).orElse(words.withLocalTimes(freeze.when()))}</span>
            <span>${freeze.by().orElse("tasuki.yml")}</span>
          </p>
        </div>
        @template.parts.actions(visit = visit, forms = forms.lift(freeze))
      </div>
    @else
      <p class="row muted">${words.text("web.status.freezes.none")}</p>
    @endfor
  @endfor
  @if(forms.executes())<footer>@template.parts.actions(visit = visit, forms = forms.declareFreeze())</footer>@endif
</section>
