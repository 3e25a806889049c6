@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.status.StatusPage
@import java.util.Locale
@param Visit visit
@param StatusPage page
!{var words = visit.words(); var forms = page.forms();}
<section class="card">
  <h2>${words.text("web.status.on-call")}</h2>
  @template.parts.unknown(words = words, reading = page.onCall())
  @for(var all : page.onCall().value().stream().toList())
    @for(var schedule : all)
      <div class="row wraps">
        <div class="grow">@for(var line : schedule.lines())<p>${words.said(line)}</p>@endfor</div>
        @template.parts.actions(visit = visit, forms = forms.shifts(schedule))
      </div>
    @else
      <p class="row muted">${words.text("web.status.on-call.none")}</p>
    @endfor
  @endfor
</section>
<section class="card" id="schedules">
  <h2>${words.text("web.status.schedules")}</h2>
  @template.parts.unknown(words = words, reading = page.schedules())
  @for(var all : page.schedules().value().stream().toList())
    @for(var schedule : all)
      <div class="row wraps">
        <div class="grow">
          @if(schedule.runbook().isEmpty())<strong>${words.text("web.status.readiness")}</strong>@else<a class="title" href="${PagePaths.runbook(schedule.runbook())}">${schedule.subject()}</a>@endif
          <p class="muted facts">
            @if(schedule.needsAttention())@template.parts.badge(tone = Tone.BAD, label = words.text("schedules.attention"))@endif
            <span>${words.text("web.status.schedule." + schedule.state().name().toLowerCase(Locale.ROOT))}</span>
            <span>${schedule.cron()} (${schedule.zone()})</span>
            @if(schedule.next().isPresent())<span>${words.text("web.status.schedule.next", schedule.time(schedule.next().get()))}</span>@endif
          </p>
          @if(!schedule.noteText().isEmpty())<p class="muted">${words.said(schedule.noteText())}</p>@endif
          @template.status.results(words = words, schedule = schedule)
        </div>
        @template.parts.actions(visit = visit, forms = forms.turn(schedule))
      </div>
    @else
      <p class="row muted">${words.text("web.status.schedules.none")}</p>
    @endfor
  @endfor
</section>
