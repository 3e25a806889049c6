@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.form.FileInputs
@import dev.tasuki.starter.console.form.Input
@import dev.tasuki.values.type.FileReference
@param PageWords words
@param Input input
!{var value = input.value();}
<label class="field">
  <span>${input.label()}@if(!input.required()) <small>${words.text("web.optional")}</small>@endif</span>
  <input type="file" name="${FileInputs.CHOSEN + input.name()}" required="${input.required() && value.isEmpty()}" data-most="${FileReference.MOST_BYTES}" data-too-large="${words.text("web.file.too-large", FileReference.MOST_MIB)}">
  <small>${input.hint()}</small>
</label>
@if(!value.isEmpty())
  <label class="tick"><input type="checkbox" name="${input.name()}" value="${value}" checked>${words.text("web.file.keep", FileReference.parse(value).map(FileReference::name).orElse(value))}</label>
@endif
