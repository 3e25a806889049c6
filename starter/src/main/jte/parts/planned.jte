@import dev.tasuki.protocol.plan.PlanCard
@param PlanCard card
@if(!card.scripts().items().isEmpty())
  <section class="card">
    <h2>${card.scripts().heading()}</h2>
    <div class="pad stack">@template.parts.scripts(scripts = card.scripts().items())</div>
  </section>
@endif
@if(!card.approvers().items().isEmpty())
  <section class="card">
    <h2>${card.approvers().heading()}</h2>
    @for(var approvers : card.approvers().items())
      <div class="row">
        @template.parts.icon(name = "shield", tone = "waiting")
        <div class="grow">
          <strong>${approvers.scope()}</strong>
          @for(String request : approvers.requests())<p>${request}</p>@endfor
          @for(String rule : approvers.rules())<p class="muted">${rule}</p>@endfor
        </div>
      </div>
    @endfor
  </section>
@endif
