@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.file.RunFiles
@param Visit visit
@param RunFiles.Page page
!{var words = visit.words();}
@template.parts.layout(visit = visit, title = words.text("web.files"), section = "", body = @`
  <header class="top">
    <div class="grow">
      <h1>${words.text("web.files")}</h1>
      <p class="muted"><a href="${PagePaths.run(page.run().id())}">${page.run().title()}</a></p>
    </div>
  </header>
  <div class="stack">
    <section class="card">
      @if(page.files().isEmpty())<p class="row muted">${words.text("web.files.none")}</p>@endif
      @template.run.downloads(words = words, page = page)
    </section>
    @template.parts.pager(visit = visit, more = page.more())
  </div>
`)
