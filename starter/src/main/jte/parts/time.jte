@import dev.tasuki.starter.console.PageWords
@import java.time.Instant
@param PageWords words
@param Instant at
@param boolean ago = false
<time datetime="${at.toString()}" title="${words.time(at)}">${ago ? words.ago(at) : words.time(at)}</time>
