@import dev.tasuki.runs.view.FixOffer
@import dev.tasuki.runs.view.RunView
@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.form.ActionForm
@import dev.tasuki.starter.console.run.StepRow
@import java.util.List
@param Visit visit
@param RunView run
@param RunView.Question question
@param List<ActionForm> actions
!{var words = visit.words();}
<section class="card request waiting">
  <header>@template.parts.icon(name = "shield")<span class="grow">${words.text("inbox.approval")}</span>@template.parts.badge(tone = Tone.ofRisk(question.risk()), label = words.risk(question.risk()))<span>${words.text("until", words.time(question.expires()))}</span></header>
  <div class="pad stack">
    !{var ask = question.ask().split("(?<=[?] |？)", 2);}
    <div><h2>${ask[0]}</h2>@if(ask.length > 1)<p>${ask[1]}</p>@endif</div>
    @if(!question.differences().isEmpty())
      <div class="banner held">
        <div>
          <strong>${words.text("approval.differences")}</strong>
          <ul>@for(var line : question.differenceTexts())<li>${words.said(line)}</li>@endfor</ul>
        </div>
      </div>
    @endif
    <ol class="effects">
      @for(var step : question.steps())
        <li>
          <p><strong>${StepRow.title(run, step.path(), words.language())}</strong> @template.parts.badge(tone = Tone.ofRisk(step.risk()), label = words.risk(step.risk()))</p>
          @for(var effect : step.effectTexts())
            !{var said = words.said(effect);}
            <p class="${said.matches("(?s)[a-z]+ .*") ? "sentence" : null}">${said}</p>
          @else
            <p>${words.text("approval.unforeseen")}</p>
          @endfor
          <p class="muted">${words.undo(step.undoText(), step.risk())}</p>
        </li>
      @else
        <li><p>${words.text("approval.later")}</p></li>
      @endfor
    </ol>
    <details class="more" id="details-${question.gate()}">
      <summary>${words.text("details")}</summary>
      @for(var step : question.steps())
        <h3>${step.path()} · ${step.action()}</h3>
        @template.parts.values(words = words, values = step.input())
        @if(!step.facts().isEmpty())<p class="muted">${words.text("approval.facts")}</p>@endif
        @template.parts.values(words = words, values = step.facts())
        <p class="muted">${words.text("approval.dry-run." + (List.of("full", "permission-only").contains(step.fidelity()) ? step.fidelity() : "none"))}</p>
      @endfor
      @for(var aside : question.asides())
        <h3>${words.text(aside.role().equals("undo") ? "approval.aside.undo" : "approval.aside.finally")}: ${aside.path()} · ${aside.action()}</h3>
        @template.parts.values(words = words, values = aside.input())
      @endfor
      <p class="muted">${words.text("approval.digest", question.revision(), question.digest())}</p>
    </details>
  </div>
  <div class="quorum">
    <p class="muted facts">
      <span>${words.text("approval.given", question.given(), question.approvals().size())}</span>
      @if(!question.approved().isEmpty())<span>${words.ofRuns("step.approved", String.join(", ", question.approved()))}</span>@endif
      <span>${words.text("approval.awaited", String.join(", ", question.awaited()))}</span>
      @for(var one : question.excluded())
        @if(one.person().equals(visit.person().name()))<span>${words.text("approval.excluded", words.ofRuns("excluded." + one.why(), one.person(), one.form()))}</span>@endif
      @endfor
    </p>
  </div>
  @if(!actions.isEmpty())
    <footer>@template.parts.actions(visit = visit, forms = actions, atOnce = FixOffer.isApprovedAtOnce(run, question) ? "approve" : "")</footer>
  @endif
</section>
