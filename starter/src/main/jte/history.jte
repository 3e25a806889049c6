@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.history.HistoryPage
@import java.time.Duration
@param Visit visit
@param HistoryPage page
!{var words = visit.words();}
@template.parts.layout(visit = visit, title = words.text("web.nav.history"), section = "history", body = @`
  <header class="top"><div class="grow"><h1>${words.text("web.nav.history")}</h1></div></header>
  <form class="filters" action="/console/history">
    @for(var input : page.filters())
      @template.parts.input(words = words, input = input, value = input.value(), filter = true)
    @endfor
    <button class="button">@template.parts.icon(name = "search")${words.text("web.search")}</button>
  </form>
  <div class="stack">
    @template.charts(words = words, page = page)
    @template.delayed.card(words = words, starts = page.delayed())
    <section class="card">
      <h2>${words.text("web.runs")} @if(page.runs().value().isPresent())<span class="count">${page.runs().value().get().all()}</span>@endif</h2>
      @template.parts.unknown(words = words, reading = page.runs())
      @for(var runs : page.runs().value().stream().toList())
        @if(runs.cut())<p class="row late">${words.text("web.history.cut")}</p>@endif
        @if(runs.unread() > 0)<p class="row late">${words.text("search.unread", runs.unread())}</p>@endif
        @for(var one : runs.page())
          !{var run = one.run(); var tone = Tone.ofRun(run.shownState(), run.mode());}
          <div class="row">
            @template.parts.icon(name = tone.icon(), tone = tone.style())
            <div class="grow">
              <a class="title" href="${PagePaths.run(run.id())}">${one.title()}</a>
              @if(!one.subject().isEmpty())<span class="code">${one.subject()}</span>@endif
              @if(runs.results().containsKey(run.id()))<p>${runs.results().get(run.id())}</p>@endif
              <p class="muted facts">
                @template.parts.target(name = run.target())<span>${words.mode(run.mode())}</span><span>${words.text("web.by", run.accountable())}</span>
                @if(one.incident().isPresent())<span><a href="${PagePaths.incident(one.incident().get())}">${one.incident().get()}</a></span>@endif
                <span>@template.parts.time(words = words, at = run.started())</span>
                @if(run.ended().isPresent())<span>${words.span(Duration.between(run.started(), run.ended().get()))}</span>@endif
              </p>
            </div>
            <div class="end">
              @template.parts.badge(tone = tone, label = words.state(run.shownState(), run.mode()))
              @if(page.activity().isPresent())@template.parts.evidence(visit = visit, of = PagePaths.run(run.id()), brief = true)@endif
            </div>
          </div>
        @else
          <p class="row muted">${words.text("web.history.no-runs")}</p>
        @endfor
        @template.parts.pager(visit = visit, more = runs.more())
      @endfor
    </section>
    <section class="card">
      <h2>${words.text("web.history.activity")}</h2>
      @if(page.activity().isEmpty())
        <p class="row muted">${words.text("web.history.no-journal")}</p>
      @else
        @template.parts.unknown(words = words, reading = page.activity().get())
        @for(var rows : page.activity().get().value().stream().toList())
          @for(var row : rows)
            <div class="row">
              <span class="avatar" aria-hidden="true">${row.person().isEmpty() ? "" : row.person().substring(0, 1)}</span>
              <div class="grow">
                <p><strong>${row.person()}</strong> · ${words.text("web.history.did." + row.kind())} · <a href="${PagePaths.run(row.run())}">${row.run().split(":", -1)[0]}</a></p>
                <p class="muted">${HistoryPage.said(row)}</p>
              </div>
              <div class="end muted">@template.parts.time(words = words, at = row.at())@template.parts.evidence(visit = visit, of = PagePaths.run(row.run()), brief = true)</div>
            </div>
          @else
            <p class="row muted">${words.text("web.history.no-activity")}</p>
          @endfor
        @endfor
      @endif
    </section>
  </div>
`)
