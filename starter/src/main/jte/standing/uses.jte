@import dev.tasuki.protocol.api.StandingView
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param StandingView view
@param int most = Integer.MAX_VALUE
<p class="row muted">${words.said(view.usesInWords())}</p>
@for(var use : view.uses().stream().limit(most).toList())
  <a class="row" href="${PagePaths.run(use.run())}"><span class="grow">@template.parts.time(words = words, at = use.at())</span>${use.resultIn(words.language())}</a>
@endfor
