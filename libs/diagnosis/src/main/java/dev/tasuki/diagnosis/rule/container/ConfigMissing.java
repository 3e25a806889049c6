package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.CONFIG_MAPS;
import static dev.tasuki.diagnosis.change.TemplateFields.SECRETS;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A ConfigMap or Secret that the pod needs, or a key of one, does not exist. */
public final class ConfigMissing implements PodRule {
  private static final Pattern OBJECT =
      Pattern.compile("(configmap|secret) \"([^\"]+)\" not found");
  private static final Pattern KEY =
      Pattern.compile("couldn't find key (\\S+) in (ConfigMap|Secret) [^/]+/(\\S+)");

  @Override
  public Optional<Suspect> check(Failure failure) {
    if (!Set.of("CreateContainerConfigError", "ContainerCreating", "PodInitializing")
        .contains(failure.container().waiting())) {
      return Optional.empty();
    }
    return Stream.concat(
            Stream.of(failure.container().waitingMessage()), failure.events("FailedMount").limit(3))
        .flatMap(said -> check(failure, said).stream())
        .findFirst();
  }

  private static Optional<Suspect> check(Failure failure, String said) {
    Matcher object = OBJECT.matcher(said);
    Matcher key = KEY.matcher(said);
    boolean whole = object.find();
    if (!whole && !key.find()) {
      return Optional.empty();
    }
    String id =
        whole
            ? (object.group(1).equals("secret") ? "Secret/" : "ConfigMap/") + object.group(2)
            : key.group(2) + "/" + key.group(3);
    String namespace = failure.workload().namespace();
    Optional<ApiObject> present = failure.cluster().find(namespace, id);
    if (whole && present.isPresent()) {
      return Optional.empty();
    }
    Text summary = Text.of("diagnosis.config-missing", id, failure.where(), Phrases.quoted(said));
    Suspect suspect =
        failure
            .suspect(new Suspect(CauseKind.CONFIG_MISSING, namespace, id, summary))
            .advise(Text.of("diagnosis.config-missing-advice"));
    if (present.isPresent()) {
      String pointer = "/data" + ApiFields.step(key.group(1));
      Writes.earlier(present.get(), pointer)
          .ifPresent(value -> suspect.fix(ProposedFix.restore(present.get(), pointer, value)));
    }
    return Optional.of(failure.orRelease(suspect, anyOf(CONFIG_MAPS, SECRETS)));
  }
}
