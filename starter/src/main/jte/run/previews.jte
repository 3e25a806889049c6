@import dev.tasuki.runs.view.RunView
@import dev.tasuki.runs.view.asked.PreviewCards
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param RunView run
@param PreviewCards previews
@for(var card : previews.cards())
  <div class="listings preview">
    <h3>${card.title()}</h3>
    @for(var line : card.caution())<p class="banner held">${line}</p>@endfor
    @for(var line : card.facts())<p>${line}</p>@endfor
    @if(!card.lines().isEmpty())@template.run.diff(lines = card.lines())@endif
    @if(card.truncated())
      <p>${words.text("asked.preview.cut", "")}@if(card.whole().isPresent())<a href="${PagePaths.preview(run.id(), card.whole().get())}">${words.text("asked.preview.open")}</a>@endif</p>
    @endif
  </div>
@endfor
