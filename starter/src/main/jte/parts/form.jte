@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.form.ActionForm
@import java.util.UUID
@param Visit visit
@param ActionForm form
@param boolean confirms = false
<form method="post" action="${visit.address()}" class="form" enctype="${form.inputs().stream().anyMatch(it -> it.type().equals("file")) ? "multipart/form-data" : null}">
  <input type="hidden" name="token" value="${visit.formToken()}">
  <input type="hidden" name="click" value="${UUID.randomUUID().toString()}">
  @for(var field : form.hidden().entrySet())
    <input type="hidden" name="${field.getKey()}" value="${field.getValue()}">
  @endfor
  @if(!form.about().isEmpty())<p>${form.about()}</p>@endif
  @for(var input : form.inputs())
    @template.parts.input(words = visit.words(), input = input, value = form.valueOf(input, visit.form()))
  @endfor
  <button class="button ${form.style().isEmpty() && confirms ? "primary" : form.style()} solid">${confirms ? visit.words().text("web.confirm", form.label()) : form.label()}</button>
</form>
