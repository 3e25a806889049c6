@import dev.tasuki.configuration.WebUi
@import dev.tasuki.starter.console.PageWords
@param PageWords words
@param String next
!{var other = words.language().getLanguage().equals("ja") ? "en" : "ja";}
<a href="/console/language/${other}?next=${WebUi.encoded(next)}" lang="${other}">${other.equals("ja") ? "日本語" : "English"}</a>
