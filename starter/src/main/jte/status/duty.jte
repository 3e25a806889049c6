@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.status.StatusPage
@import java.util.Locale
@param PageWords words
@param StatusPage page
<section class="card">
  <h2>${words.text("status.on-call")}</h2>
  @template.parts.unknown(words = words, reading = page.onCall())
  @for(var all : page.onCall().value().stream().toList())
    @for(var schedule : all)
      <div class="row"><div class="grow">@for(var line : schedule.lines())<p>${words.said(line)}</p>@endfor</div></div>
    @else
      <p class="row muted">${words.text("status.on-call.none")}</p>
    @endfor
  @endfor
</section>
<section class="card">
  <h2>${words.text("status.schedules")}</h2>
  @template.parts.unknown(words = words, reading = page.schedules())
  @for(var all : page.schedules().value().stream().toList())
    @for(var schedule : all)
      <div class="row">
        <div class="grow">
          @if(schedule.runbook().isEmpty())<strong>${words.text("status.readiness")}</strong>@else<a class="title" href="${PagePaths.runbook(schedule.runbook())}">${schedule.runbook()} · ${schedule.target()}</a>@endif
          <p class="muted facts">
            <span>${words.text("status.schedule." + schedule.state().name().toLowerCase(Locale.ROOT))}</span>
            <span>${schedule.cron()} (${schedule.zone()})</span>
            @if(schedule.next().isPresent())<span>${words.text("status.schedule.next", words.time(schedule.next().get()))}</span>@endif
          </p>
          @if(!schedule.note().isEmpty())<p class="muted">${schedule.note()}</p>@endif
        </div>
      </div>
    @else
      <p class="row muted">${words.text("status.schedules.none")}</p>
    @endfor
  @endfor
</section>
