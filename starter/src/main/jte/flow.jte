@import dev.tasuki.starter.console.Tone
@import dev.tasuki.starter.console.PageWords
@import dev.tasuki.starter.console.runbook.FlowNode
@import java.util.List
@param PageWords words
@param List<FlowNode> nodes
<ol class="flow">
  @for(var node : nodes)
    <li class="${node.shape()}">
      @if(node.shape().equals("fork"))
        <p class="node">${node.label().isEmpty() ? words.text(node.inside().getFirst().word().equals("parallel") ? "web.flow.parallel" : "web.flow.fork") : node.label()}</p>
        @template.parts.condition(words = words, expression = node.when())
        <ul class="branches">
          @for(int at = 0; at < node.inside().size(); at++)
            !{var branch = node.inside().get(at);}
            <li>
              <p class="case">${branch.label().isEmpty() ? words.text("web.flow.branch." + branch.word(), at + 1) : branch.label()}</p>
              @template.parts.condition(words = words, expression = branch.when())
              @template.flow(words = words, nodes = branch.inside())
            </li>
          @endfor
        </ul>
      @elseif(List.of("gate", "loop", "group", "finally", "cases").contains(node.shape()))
        <div class="frame">
          @template.parts.condition(words = words, expression = node.when())
          @if(!node.shape().equals("group"))<p class="kind">@if(node.shape().equals("gate"))@template.parts.icon(name = "shield")@endif${words.text("web.flow." + node.shape())}</p>@endif
          @if(!node.label().isEmpty())<p class="caption">${node.label()}</p>@endif
          @template.flow(words = words, nodes = node.inside())
        </div>
      @else
        <div class="node ${node.when().isEmpty() ? "" : "maybe"}">
          @template.parts.condition(words = words, expression = node.when())
          @if(node.shape().equals("read"))
            ${words.text("web.flow.read")}
          @else
            <p class="kind">
              ${node.shape().equals("end") ? words.text("web.flow.end", words.state(node.word())) : words.text("web.flow." + node.shape())}
              @if(node.shape().equals("change"))@template.parts.badge(tone = Tone.ofRisk(node.word()), label = words.risk(node.word()))@endif
            </p>
            <p>${node.label()}</p>
            @if(!node.next().isEmpty())<p>${words.text("web.flow.next", node.next())}</p>@endif
          @endif
        </div>
      @endif
    </li>
  @endfor
</ol>
