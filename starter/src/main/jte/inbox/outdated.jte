@import dev.tasuki.starter.console.Banner
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.Reading
@import dev.tasuki.starter.console.inbox.LastKnown
@import java.time.Duration
@import java.util.List
@import java.util.Optional
@param PageWords words
@param List<LastKnown<?>> parts
@param String unread
!{var failure = parts.stream().flatMap(it -> it.failure().stream()).findFirst();}
!{var age = parts.stream().flatMap(it -> it.age().stream()).max(Duration::compareTo);}
@template.parts.unknown(words = words, reading = new Reading<>(Optional.empty(), failure.map(it -> Banner.of(it, words))))
@if(parts.stream().anyMatch(it -> it.value().isEmpty() && it.failure().isEmpty()))
  <p class="row late">@template.parts.icon(name = "alert", tone = "held")${unread}</p>
@endif
@if(age.isPresent())
  <p class="row late">@template.parts.icon(name = "clock", tone = "held")${words.text("web.inbox.outdated", words.span(age.get()))}</p>
@endif
