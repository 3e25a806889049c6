@import dev.tasuki.starter.console.Reading
@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param Reading<?> reading
@if(reading.failure().isPresent())
  <div class="row">
    @template.parts.icon(name = "alert", tone = "bad")
    <div class="grow"><strong>${words.text("web.unknown")}</strong><p class="muted sentence">${reading.failure().get().text()} <span class="code">${reading.failure().get().code()}</span></p></div>
  </div>
@endif
