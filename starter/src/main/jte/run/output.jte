@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.run.RunScreen
@param PageWords words
@param RunScreen page
@if(page.output().value().filter(it -> it.logs().isEmpty()).isEmpty())
  <section class="card">
    <h2 class="with-link"><span>${words.text("web.output")}</span><a href="${PagePaths.run(page.run().id())}/output">${words.text("web.output.open")}</a></h2>
    @template.parts.unknown(words = words, reading = page.output())
    @for(var output : page.output().value().stream().toList())
      @template.run.logs(words = words, output = output)
      @if(output.more())<p class="row"><a href="${PagePaths.run(page.run().id())}/output">${words.text("web.output.all")}</a></p>@endif
    @endfor
  </section>
@endif
