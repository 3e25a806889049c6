package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.IMAGE;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The image is missing or for another platform, or the registry refuses or cannot be reached. */
public final class ImageNotPulled implements PodRule {
  private static final Set<String> WAITS =
      Set.of(
          "ImagePullBackOff",
          "ErrImagePull",
          "InvalidImageName",
          "ErrImageNeverPull",
          "RegistryUnavailable");

  @Override
  public Optional<Suspect> check(Failure failure) {
    if (!WAITS.contains(failure.container().waiting())) {
      return Optional.empty();
    }
    String image = failure.container().image();
    String said =
        failure
            .events("Failed")
            .filter(message -> message.startsWith("Failed to pull"))
            .findFirst()
            .orElse(failure.container().waitingMessage());
    // Without the image, whose name or digest may look like a status.
    String why = said.replace(image, "").replaceAll("https?://\\S+", "").toLowerCase(Locale.ROOT);
    Text summary =
        Text.of(
            "diagnosis.image",
            image,
            failure.where(),
            failure.container().waiting(),
            Phrases.quoted(said.replaceFirst("^.*failed to resolve reference \"[^\"]*\": ", "")));
    if (why.matches("(?s).*(no space left|disk quota exceeded).*")) {
      String node = failure.pod().node();
      Text full = Text.of("diagnosis.pull-disk-full", node, failure.workload());
      return Optional.of(
          failure
              .suspectNode(CauseKind.NODE_PRESSURE, full)
              .because(summary)
              .advise(Text.of("diagnosis.pull-disk-full-advice", node)));
    }
    return Optional.of(failure.orRelease(suspect(failure, why, summary), IMAGE));
  }

  private static Suspect suspect(Failure failure, String why, Text summary) {
    if (why.matches("(?s).*(\\b429\\b|too ?many ?requests|rate limit|qps exceeded).*")) {
      return failure
          .suspect(CauseKind.IMAGE_THROTTLED, summary)
          .advise(Text.of("diagnosis.image-throttled"))
          .because(Text.of("diagnosis.image-throttled-why"));
    }
    if (why.matches(
        "(?s).*(\\b40[13]\\b|unauthorized|forbidden|denied|authoriz|no basic auth).*")) {
      return failure
          .suspect(CauseKind.IMAGE_DENIED, summary)
          .advise(Text.of("diagnosis.image-denied"))
          .because(Text.of("diagnosis.image-denied-why"));
    }
    if (why.matches("(?s).*no match(ing manifest)? for.*")) {
      return failure
          .suspect(CauseKind.IMAGE_PLATFORM, summary)
          .advise(Text.of("diagnosis.platform-advice"));
    }
    if (why.matches(
        "(?s).*(refused|timeout|timed out|no such host|name resolution|server misbehaving|unreachable|deadline|x509|\\b50[0-4]\\b|reset by).*")) {
      return failure
          .suspect(CauseKind.IMAGE_UNREACHABLE, summary)
          .reason(why.contains("no such host") || why.contains("lookup ") ? "dns" : "")
          .advise(Text.of("diagnosis.image-unreachable"))
          .because(Text.of("diagnosis.image-unreachable-why"));
    }
    if (why.startsWith("failed to pull")
        && !why.matches(
            "(?s).*(not ?found|unknown|does not exist|\\b404\\b|invalid reference).*")) {
      return failure
          .suspect(CauseKind.IMAGE_NOT_PULLED, summary)
          .advise(Text.of("diagnosis.start-blocked-advice"));
    }
    return failure
        .suspect(CauseKind.IMAGE_MISSING, summary)
        .reason(stillRuns(failure) ? "still-running" : "")
        .advise(Text.of("diagnosis.image-missing"));
  }

  /** Whether Ready pods run this tag, all with the same digest, which can then be pinned. */
  private static boolean stillRuns(Failure failure) {
    String image = failure.container().image();
    long digests =
        failure
            .workload()
            .liveContainers()
            .filter(one -> one.ready() && one.name().equals(failure.container().name()))
            .filter(one -> one.image().equals(image))
            .map(one -> one.status().path("imageID").asText())
            .filter(id -> id.contains("@sha256:"))
            .map(id -> id.substring(id.indexOf('@')))
            .distinct()
            .count();
    return digests == 1 && !image.contains("@") && !failure.container().init();
  }
}
