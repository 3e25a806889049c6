package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.ANY;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The container ends for no reason that the kubelet knows: the release's fault, or the program's.
 */
public final class Crashes implements PodRule {
  private static final Pattern LEFT_BEHIND =
      Pattern.compile(
          "(?i)(\\block(file)?\\b|\\bpid ?(file)?\\b|\\.sock\\b).{0,80}(exists|held|stale|in use)|(stale|acquire|obtain).{0,40}\\b(lock|pid)|already running");

  @Override
  public Optional<Suspect> check(Failure failure) {
    Container container = failure.container();
    if (container.end().isEmpty() || failure.workload().isJob()) {
      return Optional.empty();
    }
    String state = container.waiting().isEmpty() ? "" : container.waiting() + ", ";
    Text crashes =
        Text.of(
            "diagnosis.crashes", failure.where(), state, failure.exitCode(), container.restarts());
    Optional<KnownError> known =
        failure.lastError().filter(ErrorLine::namesACause).flatMap(ErrorLine::known);
    Text summary = Phrases.sentences(crashes, known.map(KnownError::meaning).orElse(Text.EMPTY));
    Suspect suspect =
        failure
            .suspect(
                failure.release(ANY).isPresent() ? CauseKind.RELEASE : CauseKind.CRASH, summary)
            .because(
                failure.endMessage().isEmpty()
                    ? failure.log()
                    : Text.of("diagnosis.kubelet", Phrases.quoted(failure.endMessage())))
            .advise(Text.of("diagnosis.crash-advice"));
    known.ifPresent(row -> suspect.known(row).reason(row.fault().name().toLowerCase(Locale.ROOT)));
    // The kubelet restarts the container by itself. A new pod differs only in its volumes and its
    // node.
    if (!container.init()
        && !failure.workload().resource().is("Pod")
        && stumblesOverItsOwnFiles(failure)) {
      List<Pod> failing = failure.situation().failing(failure.workload());
      suspect
          .because(Text.of("diagnosis.left-behind"))
          .fix(ProposedFix.restart(failure.workload(), failing));
    }
    failure.orRelease(suspect, ANY);
    if (failure.lastError().filter(error -> error.kind() != ErrorKind.OTHER).isPresent()) {
      failure.rivals().ifPresent(rivals -> rivals.withDependencies(suspect));
    }
    return Optional.of(suspect);
  }

  /**
   * It complains of a lock or pid file, and the only files that outlive its restarts end with the
   * pod.
   */
  private static boolean stumblesOverItsOwnFiles(Failure failure) {
    List<String> mounts = ApiFields.names(failure.container().spec().path("volumeMounts"));
    List<JsonNode> volumes =
        failure.pod().resource().list("/spec/volumes").stream()
            .filter(volume -> mounts.contains(volume.path("name").asText()))
            .toList();
    return volumes.stream().anyMatch(volume -> volume.has("emptyDir"))
        && volumes.stream()
            .noneMatch(volume -> volume.has("persistentVolumeClaim") || volume.has("hostPath"))
        && failure.lastWords().filter(LEFT_BEHIND.asPredicate()).isPresent()
        && failure.lastError().filter(error -> error.kind().unanswered()).isEmpty();
  }
}
