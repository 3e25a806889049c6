@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.file.RunFiles
@param PageWords words
@param RunFiles.Page page
@for(var file : page.files())
  <div class="row">
    <div class="grow">
      @if(file.secret())
        <p>${words.text("web.files.secret", file.name())}</p>
      @else
        <a href="${PagePaths.run(page.run().id())}/files/${file.id()}">${words.text("web.files.download", file.name())}</a>
      @endif
      <p class="muted">${words.text("web.files.about", file.size(), file.origin())}</p>
      <p class="code">${file.digest()}</p>
    </div>
  </div>
@endfor
