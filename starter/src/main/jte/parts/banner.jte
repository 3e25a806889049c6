@import dev.tasuki.starter.console.Banner
@param Banner banner
<div class="banner ${banner.refuses() ? "bad" : "good"}" role="${banner.refuses() ? "alert" : "status"}">
  @template.parts.icon(name = banner.refuses() ? "alert" : "check")
  <div>
    <p class="sentence">${banner.text()} <span class="code">${banner.code()}</span></p>
    @if(!banner.details().isEmpty())
      <ul>@for(String line : banner.details())<li>${line}</li>@endfor</ul>
    @endif
  </div>
</div>
