@import dev.tasuki.starter.console.PageWords
@import java.util.Map
@param PageWords words
@param Map<String, Object> values
@if(!values.isEmpty())
  <dl class="values">
    @for(var one : values.entrySet())
      <dt>${one.getKey()}</dt><dd>${words.value(one.getValue())}</dd>
    @endfor
  </dl>
@endif
