@import dev.tasuki.runs.view.asked.PreviewCards
@param PreviewCards previews
@for(var losses : previews.losses().stream().toList())
  <div class="banner bad losses">
    <div>
      <strong>${losses.label()}</strong>
      @if(!losses.names().isEmpty())<ul>@for(var name : losses.names())<li>${name}</li>@endfor</ul>@endif
      @if(!losses.rest().isEmpty())<p>${losses.rest()}</p>@endif
    </div>
  </div>
@endfor
