@import dev.tasuki.protocol.api.DelayedStart
@import dev.tasuki.starter.console.PagePaths
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.Tone
@param PageWords words
@param DelayedStart start
@param boolean whole = false
<div class="grow">
  <strong><time datetime="${start.at().toString()}">${DelayedStart.time(start.at(), words.zone())}</time></strong>
  <p class="muted facts">
    @template.parts.badge(tone = Tone.of(start.state()), label = words.said(start.state().inWords()))
    <span><a href="${PagePaths.runbook(start.runbook())}">${start.runbook()}</a></span>
    @if(start.target().isPlace())<span>${start.target().name()}</span>@endif
    <span>${words.mode(start.mode())}</span><span>${words.text("web.by", start.requester())}</span>
    @if(start.state() == DelayedStart.State.STARTED)<span><a href="${PagePaths.run(start.run())}">${words.text("web.delayed.run")}</a></span>@endif
  </p>
  @if(!start.reason().isEmpty())<p>${words.text("web.reason")}: ${start.reason()}</p>@endif
  @if(!start.messageText().isEmpty())<p class="sentence">${words.said(start.messageText())}</p>@endif
  @if(whole)@template.parts.values(words = words, values = words.parameters(start.parameters()))@endif
</div>
