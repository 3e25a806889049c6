@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.run.PreviewScreen
@param Visit visit
@param PreviewScreen page
!{var title = visit.words().text("web.preview.whole");}
@template.parts.layout(visit = visit, title = title, section = "", body = @`
  <header class="top">
    <div class="grow">
      <h1>${title}</h1>
      <p class="muted"><a href="${PagePaths.run(page.run().id())}">${page.run().title()}</a></p>
    </div>
  </header>
  <div class="listings">@template.run.diff(lines = page.lines())</div>
`)
