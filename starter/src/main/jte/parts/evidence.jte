@import dev.tasuki.starter.console.Visit
@param Visit visit
@param String of
@param boolean brief = false
<form method="post" action="${of}/evidence" class="download">
  <input type="hidden" name="token" value="${visit.formToken()}">
  <button class="link" title="${visit.words().text("web.evidence")}">@template.parts.icon(name = "download")<span class="${brief ? "unseen" : null}">${visit.words().text("web.evidence")}</span></button>
</form>
