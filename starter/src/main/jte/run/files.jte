@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.Reading
@import dev.tasuki.starter.file.RunFiles
@param PageWords words
@param Reading<RunFiles.Page> files
@if(files.value().filter(it -> it.files().isEmpty()).isEmpty())
  <section class="card">
    <h2>${words.text("web.files")}</h2>
    @template.parts.unknown(words = words, reading = files)
    @for(var page : files.value().stream().toList())
      @template.run.downloads(words = words, page = page)
      @if(page.more())<p class="row"><a href="${PagePaths.run(page.run().id())}/files">${words.text("web.files.all")}</a></p>@endif
    @endfor
  </section>
@endif
