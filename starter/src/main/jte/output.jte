@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.OutputScreen
@param Visit visit
@param OutputScreen page
!{var words = visit.words(); var run = page.run();}
@template.parts.layout(visit = visit, title = words.text("web.output"), section = "", every = run.state().ended() ? 0 : 2, body = @`
  <header class="top">
    <div class="grow">
      <h1>${words.text("web.output")}</h1>
      <p class="muted"><a href="${PagePaths.run(run.id())}">${run.title()}</a></p>
    </div>
  </header>
  <div id="output" class="stack" data-live>
    <section class="card">@template.run.logs(words = words, output = page)</section>
    @template.parts.pager(visit = visit, more = page.more())
  </div>
`)
