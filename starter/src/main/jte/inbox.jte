@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.inbox.InboxPage
@param Visit visit
@param InboxPage page
!{var words = visit.words();}
@template.parts.layout(visit = visit, title = (page.forYou() > 0 ? "(" + page.forYou() + ") " : "") + words.text("web.nav.inbox"), section = "inbox", every = 4, body = @`
  <header class="top"><div class="grow"><h1>${words.text("web.nav.inbox")}</h1></div></header>
  <div id="inbox" data-live>@if(page.waitingComesFirst())@template.inbox.waiting(visit = visit, page = page)@endif</div>
  <div id="troubles" class="stack" data-live>@template.inbox.problems(visit = visit, problems = page.problems())</div>
  <div id="empty-inbox" data-live>@if(!page.waitingComesFirst())@template.inbox.waiting(visit = visit, page = page)@endif</div>
`)
