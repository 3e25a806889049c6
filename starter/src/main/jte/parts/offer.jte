@import dev.tasuki.runs.view.FixOffer
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.inbox.OpenProblems
@param Visit visit
@param String run
@param FixOffer offer
@if(offer.unavailable().isEmpty())
  @template.parts.form(visit = visit, form = OpenProblems.fixForm(run, offer))
@else
  <div class="unavailable">
    <p><strong>${offer.label()}</strong></p>
    <p>${offer.unavailable().get()}</p>
    @if(offer.remedy().isPresent())<pre class="command">${offer.remedy().get()}</pre>@endif
  </div>
@endif
