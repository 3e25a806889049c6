@import dev.tasuki.starter.console.AssetRoutes
@import dev.tasuki.starter.console.Visit
@import java.util.List
@import gg.jte.Content
@param Visit visit
@param String title
@param String section
@param int every = 0
@param Content body
!{var words = visit.words();}
<!DOCTYPE html>
<html lang="${words.language().getLanguage()}">
@template.parts.head(words = words, title = title)
<body data-every="${every}">
@template.parts.icons()
<a class="skip" href="#main">${words.text("web.skip")}</a>
<header class="side">
  <a class="brand" href="/console"><img src="/console/assets/icon.svg?v=${AssetRoutes.VERSION}" alt="" width="26" height="26">Tasuki</a>
  <nav aria-label="${words.text("web.menu")}">
    @for(String name : List.of("inbox", "incidents", "alerts", "runbooks", "standing", "history", "status"))
      <a href="/console${name.equals("inbox") ? "" : "/" + name}" aria-current="${name.equals(section) ? "page" : null}">@template.parts.icon(name = name.equals("standing") ? "shield" : name)<span>${words.text("web.nav." + name)}</span></a>
    @endfor
  </nav>
  <details class="account">
    <summary><span class="avatar" aria-hidden="true">${visit.person().name().substring(0, 1)}</span>${visit.person().name()}</summary>
    <div class="menu">
      <p class="muted">${String.join(", ", visit.person().groups())}</p>
      <p class="muted">${words.text("web.zone", words.zone().getId())}</p>
      @template.parts.language(words = words, next = visit.address())
      <form method="post" action="/console/sign-out">
        <input type="hidden" name="token" value="${visit.formToken()}">
        <button class="link">${words.text("web.sign-out")}</button>
      </form>
    </div>
  </details>
</header>
<main id="main">
  <p id="offline" class="banner waiting" role="alert" hidden>${words.text("web.offline")}</p>
  @if(visit.banner().isPresent())
    @template.parts.banner(banner = visit.banner().get())
  @endif
  ${body}
</main>
</body>
</html>
