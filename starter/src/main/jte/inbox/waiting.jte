@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.inbox.InboxPage
@import java.util.List
@param Visit visit
@param InboxPage page
!{var words = visit.words();}
<nav class="tabs" aria-label="${words.text("web.nav.inbox")}">
  <a href="/console" aria-current="${page.others() ? null : "page"}">${words.text("web.inbox.you")} <span class="count">${page.count(page.forYou())}</span></a>
  <a href="/console?for=others" aria-current="${page.others() ? "page" : null}">${words.text("web.inbox.others")} <span class="count">${page.count(page.forOthers())}</span></a>
</nav>
@if(page.cut())<p class="banner waiting">${words.text("web.inbox.cut")}</p>@endif
<div class="card">
  @template.inbox.outdated(words = words, parts = List.of(page.listing()), unread = words.text("web.inbox.reading"))
  @for(var item : page.items())
    !{var held = item.kind().equals("held");}
    <a class="row" href="${PagePaths.run(item.run().id())}">
      <span class="tile ${held ? "held" : "waiting"}">@template.parts.icon(name = held ? "alert" : item.kind().equals("form") ? "form" : "shield")</span>
      <div class="grow">
        <p class="kind">${words.text("web.inbox." + item.kind())}@if(!item.who().isEmpty()) · ${String.join(", ", item.who())}@endif</p>
        <strong>${item.headline()}</strong>
        <p class="muted facts">
          @if(!item.headline().equals(item.runbook()))<span>${item.runbook()}</span>@endif
          @template.parts.target(name = item.run().target(), environment = item.environment())
          @if(item.incident().isPresent())<span>${item.incident().get()}</span>@endif
          <span>${words.text("web.by", item.run().accountable())}</span>
        </p>
      </div>
      <div class="end">
        @if(item.byAgent())@template.parts.badge(tone = Tone.HELD, label = words.text("web.agent"))@endif
        @if(!item.risk().isEmpty())@template.parts.badge(tone = Tone.ofRisk(item.risk()), label = words.risk(item.risk()))@endif
        <span class="muted">@template.parts.time(words = words, at = item.since(), ago = true)</span>
      </div>
    </a>
  @else
    @if(page.listing().current().isPresent())<p class="row muted">${words.text(page.others() ? "web.inbox.none.others" : "web.inbox.none")}</p>@endif
  @endfor
</div>
@template.parts.pager(visit = visit, more = page.more())
