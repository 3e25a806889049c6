@import dev.tasuki.starter.console.Visit
@import dev.tasuki.starter.console.form.ActionForm
@import java.util.List
@param Visit visit
@param List<ActionForm> forms
@param String style = ""
@param String atOnce = ""
@if(!forms.isEmpty())
  <div class="actions ${style}">
    @for(var form : forms)
      @if(atOnce.equals(form.hidden().get("do")))
        <div class="action" data-order="${atOnce}">@template.parts.form(visit = visit, form = form.saying(""))</div>
      @else
        <details class="action" name="action" data-order="${form.hidden().get("do")}" open="${form.sent(visit.form())}">
          <summary class="button ${form.style()}">${form.label()}</summary>
          @template.parts.form(visit = visit, form = form, confirms = true)
        </details>
      @endif
    @endfor
  </div>
@endif
