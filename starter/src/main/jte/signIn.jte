@import dev.tasuki.configuration.WebUi
@import dev.tasuki.starter.console.AssetRoutes
@import dev.tasuki.starter.console.SignInPage
@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param SignInPage page
<!DOCTYPE html>
<html lang="${words.language().getLanguage()}">
@template.parts.head(words = words, title = words.text("web.sign-in"))
<body class="alone" data-every="0">
@template.parts.icons()
<main class="card">
  <img src="/console/assets/icon.svg?v=${AssetRoutes.VERSION}" alt="" width="44" height="44">
  <h1>${words.text("web.sign-in.title")}</h1>
  @if(page.banner().isPresent())
    @template.parts.banner(banner = page.banner().get())
  @endif
  @if(page.unsent())<p class="banner waiting" role="alert">${words.text("web.sign-in.unsent")}</p>@endif
  @if(!page.member().isEmpty())
    <p class="muted">${words.text("web.sign-in.link")}</p>
    <form method="post" action="${page.address()}">
      <button class="button primary" autofocus>${words.text("web.sign-in.as", page.member())}</button>
    </form>
  @else
    @if(page.issuer().isPresent())
      <a class="button primary" href="${page.origin()}/console/sign-in/provider?next=${WebUi.encoded(page.next())}">${words.text("web.sign-in.with", page.issuer().get())}</a>
    @endif
    <p class="muted">${words.text(page.issuer().isPresent() ? "web.sign-in.otherwise" : "web.sign-in.terminal")}</p>
    <pre>tasuki open --server ${page.origin()}</pre>
  @endif
  @template.parts.language(words = words, next = page.banner().isPresent() ? "/console" : page.address())
</main>
</body>
</html>
