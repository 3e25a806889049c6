@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.runbook.RunbookActivity
@import java.util.List
@import java.util.Locale
@param Visit visit
@param RunbookActivity activity
!{var words = visit.words();}
@if(activity.schedules().value().filter(List::isEmpty).isEmpty())
  <section class="card" id="schedules">
    <h2 class="with-link"><span>${words.text("web.status.schedules")}</span><a href="/console/status#schedules">${words.text("web.runbook.schedules.turn")}</a></h2>
    @template.parts.unknown(words = words, reading = activity.schedules())
    @for(var schedule : activity.schedules().value().orElse(List.of()))
      <div class="row">
        <div class="grow">
          <strong>${schedule.cron()} (${schedule.zone()})</strong>
          <p class="muted facts">
            @if(schedule.needsAttention())@template.parts.badge(tone = Tone.BAD, label = words.text("schedules.attention"))@endif
            @template.parts.target(name = schedule.target())
            <span>${words.text("web.status.schedule." + schedule.state().name().toLowerCase(Locale.ROOT))}</span>
            @if(schedule.next().isPresent())<span>${words.text("web.status.schedule.next", schedule.time(schedule.next().get()))}</span>@endif
          </p>
          @if(!schedule.noteText().isEmpty())<p class="muted">${words.said(schedule.noteText())}</p>@endif
          @template.status.results(words = words, schedule = schedule)
        </div>
      </div>
    @endfor
  </section>
@endif
@template.delayed.card(words = words, starts = activity.delayed())
