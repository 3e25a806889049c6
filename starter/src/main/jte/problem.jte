@import dev.tasuki.starter.console.Banner
@import dev.tasuki.starter.console.Visit
@param Visit visit
@param Banner why
@param int status
!{var words = visit.words();}
!{var title = words.text(status == 404 ? "web.problem.missing" : status == 403 ? "web.problem.refused" : status == 503 ? "web.problem.away" : "web.problem");}
@template.parts.layout(visit = visit, title = title, section = "", every = status == 503 ? 5 : 0, body = @`
  <div class="card empty" id="problem">
    @template.parts.icon(name = "alert")
    <h1>${title}</h1>
    <p class="sentence">${why.text()}@if(status != 404) <span class="code">${why.code()}</span>@endif</p>
    @for(String line : why.details())<p>${line}</p>@endfor
    @if(status == 503)<p>${words.text("web.problem.retries")}</p>@endif
    <a class="button" href="/console">${words.text("web.nav.inbox")}</a>
  </div>
`)
