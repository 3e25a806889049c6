@import dev.tasuki.starter.console.Tone
@param Tone tone
@param String label
<span class="badge ${tone.style()}">${label}</span>
