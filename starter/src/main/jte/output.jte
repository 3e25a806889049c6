@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.OutputScreen
@param Visit visit
@param OutputScreen page
!{var words = visit.words(); var run = page.run(); var searched = visit.query().get("q"); var one = visit.query().get("log");}
@template.parts.layout(visit = visit, title = words.text("web.output"), section = "", every = run.state().ended() || !searched.isEmpty() ? 0 : 2, body = @`
  <header class="top">
    <div class="grow whole">
      <h1>${words.text("web.output")}</h1>
      <p class="muted"><a href="${PagePaths.run(run.id())}">${run.title()}</a></p>
    </div>
    <a class="button" href="${PagePaths.run(run.id())}/log?${visit.query().encoded()}">${words.text(searched.isEmpty() ? "web.output.download" : "web.output.download.found")}</a>
  </header>
  <form class="search" action="${PagePaths.run(run.id())}/output" role="search">
    @if(!one.isEmpty())<input type="hidden" name="log" value="${one}">@endif
    <input type="search" name="q" value="${searched}" placeholder="${words.text("web.output.search")}" aria-label="${words.text("web.output.search")}">
    <button class="button">@template.parts.icon(name = "search")${words.text("web.search")}</button>
  </form>
  <div id="output" class="stack" data-live>
    <section class="card">@template.run.logs(words = words, output = page, searched = !searched.isEmpty())</section>
    @template.parts.pager(visit = visit, more = page.more())
  </div>
`)
