@import dev.tasuki.starter.console.Visit
@param Visit visit
@param boolean more
@if(more || visit.page() > 1)
  <nav class="pager" aria-label="${visit.words().text("web.pages")}">
    @if(visit.page() > 1)<a class="button" href="${visit.with("page", visit.page() - 1)}">${visit.words().text("web.page.previous")}</a>@endif
    @if(more)<a class="button" href="${visit.with("page", visit.page() + 1)}">${visit.words().text("web.page.next")}</a>@endif
  </nav>
@endif
