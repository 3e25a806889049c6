package dev.tasuki.diagnosis.rule.admission;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Refusal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.WorkedWithout;
import dev.tasuki.diagnosis.rule.WorkloadRule;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An admission webhook denies the pods, or cannot be called. */
public final class WebhookRefuses implements WorkloadRule {
  private static final Pattern WEBHOOK = Pattern.compile("webhook \"([^\"]+)\"");

  @Override
  public Optional<Suspect> check(Situation situation, Workload workload) {
    String message = Refusal.of(situation, workload).map(Refusal::message).orElse("");
    return ApiFields.group(WEBHOOK, message)
        .map(name -> suspect(situation, workload, name, message));
  }

  private static Suspect suspect(
      Situation situation, Workload workload, String name, String message) {
    Text summary = Text.of("diagnosis.webhook", name, workload, Phrases.quoted(message));
    Text advice = Text.of("diagnosis.webhook-advice");
    for (ApiObject owner :
        Stream.of("ValidatingWebhookConfiguration", "MutatingWebhookConfiguration")
            .flatMap(situation.cluster()::all)
            .toList()) {
      int index = ApiFields.names(owner.at("/webhooks")).indexOf(name);
      if (index >= 0) {
        Suspect suspect =
            new Suspect(CauseKind.WEBHOOK, owner, summary)
                .in(workload)
                .because(Phrases.written(situation, owner))
                .advise(advice);
        String policy = "/webhooks/" + index + "/failurePolicy";
        if (!message.contains("failed calling") || !owner.text(policy).equals("Fail")) {
          return suspect;
        }
        suspect.reason("unreachable");
        // Its edits do not count, because each renewal of its certificate is one.
        return new WorkedWithout(situation, owner.created()).isShownFor(workload)
            ? suspect.fix(
                ProposedFix.restore(owner, policy, TextNode.valueOf("Ignore"))
                    .thenRestart(workload))
            : suspect;
      }
    }
    return new Suspect(CauseKind.WEBHOOK, workload.resource(), summary).in(workload).advise(advice);
  }
}
