@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.form.FormValues
@import dev.tasuki.starter.console.form.Input
@param PageWords words
@param Input input
@param String value
@param boolean filter = false
@if(input.type().equals("radio"))
  <fieldset>
    <legend>${input.label()}</legend>
    @for(var choice : input.choices())
      <label class="tick"><input type="radio" name="${input.name()}" value="${choice.value()}" checked="${choice.value().equals(value)}" required="${input.required()}">${choice.label()}</label>
    @endfor
  </fieldset>
@elseif(input.type().equals("ticks"))
  <fieldset>
    <legend>${input.label()}@if(!input.required()) <small>${words.text("web.optional")}</small>@endif</legend>
    <input type="hidden" name="${input.name() + FormValues.SHOWN}" value="1">
    @for(int at = 0; at < input.choices().size(); at++)
      !{var choice = input.choices().get(at);}
      <label class="tick"><input type="checkbox" name="${input.name()}#${at}" value="${choice.value()}" checked="${value.lines().anyMatch(choice.value()::equals)}">${choice.label()}</label>
    @endfor
    @if(!input.hint().isEmpty())<small>${input.hint()}</small>@endif
  </fieldset>
@elseif(input.type().equals("file"))
  @template.parts.upload(words = words, input = input)
@elseif(input.type().equals("checkbox"))
  <label class="tick"><input type="checkbox" name="${input.name()}" checked="${!value.isEmpty()}" required="${input.required()}">${input.label()}</label>
@else
  <label class="field">
    <span>${input.label()}@if(!input.required() && !filter) <small>${words.text("web.optional")}</small>@endif</span>
    @if(input.type().equals("area"))
      <%-- A browser drops the first line end of a text area. --%>
      <textarea name="${input.name()}" rows="2" required="${input.required()}">${value.startsWith("\n") ? "\n" + value : value}</textarea>
    @elseif(input.type().equals("code"))
      <textarea name="${input.name()}" class="code" rows="6" required="${input.required()}" autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false">${value.startsWith("\n") ? "\n" + value : value}</textarea>
    @elseif(input.type().equals("moment"))
      <input type="datetime-local" name="${input.name()}" value="${value}" required="${input.required()}" step="${value.length() > "2027-01-01T00:00".length() ? "any" : null}">
      <input type="hidden" name="${input.name() + FormValues.ZONE}" value="${words.zone().getId()}">
    @elseif(input.type().equals("select"))
      <select name="${input.name()}" required="${input.required()}">
        <option value="">${filter ? words.text("web.all") : "–"}</option>
        @for(var choice : input.choices())
          <option value="${choice.value()}" selected="${choice.value().equals(value)}">${choice.label()}</option>
        @endfor
      </select>
    @else
      <input type="${input.type()}" name="${input.name()}" value="${value}" required="${input.required()}" autocomplete="off" autocapitalize="off" spellcheck="false">
    @endif
    @if(!input.hint().isEmpty())<small>${input.hint()}</small>@endif
  </label>
@endif
