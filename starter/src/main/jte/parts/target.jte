@import dev.tasuki.runs.start.Target
@param String name
@param String environment = ""
@if(!Target.shown(name).isEmpty())<span>${name}@if(!environment.isEmpty()) (${environment})@endif</span>@endif