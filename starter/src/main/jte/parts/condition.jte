@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param String expression
@if(!expression.isEmpty())
  <details class="when"><summary>${words.text("web.flow.when")}</summary><code>${expression}</code></details>
@endif
