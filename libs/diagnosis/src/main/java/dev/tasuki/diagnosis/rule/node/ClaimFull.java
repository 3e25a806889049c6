package dev.tasuki.diagnosis.rule.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows a program's complaint of a full disk to the claim that it writes to. */
public final class ClaimFull implements PodRule {
  private static final Pattern FULL =
      Pattern.compile(
          "(?i)no space left|enospc|disk (is )?full|(out of|not enough|insufficient)( free)? disk ?space|disk quota exceeded|空き領域がありません");

  /** The rows of servers that stop writing before the disk is quite full. */
  private static final Pattern NEARLY_FULL =
      Pattern.compile(".*:(disk-alarm|flood-stage|disk-watermark|OutOfDiskSpace)");

  /** The kernel has the same error for these. */
  private static final Pattern NO_DISK =
      Pattern.compile("(?i)inotify|watcher|shared memory|semget|shmget");

  private static final Pattern PATH = Pattern.compile("(?<![\\w/.:])/[-\\w./]+");
  private static final Pattern OF_THE_IMAGE =
      Pattern.compile("/(tmp|dev|run|root|home|var/(tmp|log|cache|run|lib))(/.*)?");
  private static final Duration JUST_BEFORE = Duration.ofMinutes(2);

  @Override
  public Optional<Suspect> check(Failure failure) {
    Instant failed =
        failure.container().end().isPresent()
            ? failure.container().ended()
            : failure.situation().now();
    return failure.errors().stream()
        .filter(error -> error.at().plus(JUST_BEFORE).isAfter(failed) && saysFull(error))
        .filter(error ->
            error.isOfOwnServer(failure.workload())
                || error.known().filter(row -> !row.ports().isEmpty()).isEmpty())
        .max(Comparator.comparing(error -> PATH.matcher(error.event().text()).find()))
        .flatMap(error -> of(failure.situation(), failure.workload(), failure.workload(), error))
        .map(failure::suspect);
  }

  /**
   * Absent unless the error is of a full disk, and only one claim can be meant.
   *
   * @param writer the workload whose disk it is
   * @param reporter the one that logs the error: the writer, or a client of it
   */
  public static Optional<Suspect> of(
      Situation situation, Workload writer, Workload reporter, ErrorLine error) {
    boolean own = writer.equals(reporter);
    List<Pod> pods = own ? List.of(error.pod()) : writer.live();
    if (!saysFull(error) || pods.size() != 1) {
      return Optional.empty();
    }
    Pod pod = pods.getFirst();
    List<Mount> mounts =
        pod.containers().stream()
            .filter(one -> own ? one.name().equals(error.container()) : !one.init())
            .flatMap(one -> ApiFields.list(one.spec().path("volumeMounts")).stream())
            .filter(mount -> !mount.path("readOnly").asBoolean())
            .flatMap(mount -> Mount.of(pod, mount).stream())
            .toList();
    Optional<Mount> mount = writtenTo(mounts, error);
    Cluster cluster = situation.cluster();
    Optional<ApiObject> claim =
        mount.flatMap(
            one -> cluster.find("PersistentVolumeClaim", writer.namespace(), one.claim()));
    if (claim.isEmpty()) {
      return Optional.empty();
    }
    Suspect suspect = suspect(writer, claim.get(), mount.get());
    error.known().ifPresent(suspect::known);
    return Optional.of(suspect.because(Phrases.logs(reporter, error)));
  }

  private static boolean saysFull(ErrorLine error) {
    return !NO_DISK.matcher(error.text()).find()
        && (FULL.matcher(error.text()).find()
            || error.known().filter(row -> NEARLY_FULL.matcher(row.id()).matches()).isPresent());
  }

  /** The mount of the file that the error names, or else that of the only claim. */
  private static Optional<Mount> writtenTo(List<Mount> mounts, ErrorLine error) {
    List<String> paths =
        PATH.matcher(error.event().text()).results().map(MatchResult::group).toList();
    Optional<Mount> named =
        mounts.stream()
            .filter(mount -> paths.stream().anyMatch(mount::holds))
            .max(Comparator.comparingInt(mount -> mount.path().length()));
    if (named.isPresent() || paths.stream().anyMatch(OF_THE_IMAGE.asMatchPredicate())) {
      return named;
    }
    List<Mount> claimed = mounts.stream().filter(mount -> !mount.claim().isEmpty()).toList();
    return claimed.stream().map(Mount::claim).distinct().count() == 1
        ? Optional.of(claimed.getFirst())
        : Optional.empty();
  }

  private static Suspect suspect(Workload writer, ApiObject claim, Mount mount) {
    String requested = claim.text("/spec/resources/requests/storage");
    String size = claim.at("/status/capacity/storage").asText(requested);
    Suspect suspect =
        new Suspect(
                CauseKind.VOLUME,
                claim,
                Text.of("diagnosis.claim-full", claim, size, writer, mount.path()))
            .reason("full")
            .in(writer);
    return ApiFields.quantity(requested) > ApiFields.quantity(size)
        ? suspect.advise(Text.of("diagnosis.claim-growing", requested))
        : suspect.fix(ProposedFix.growVolume(claim));
  }

  /**
   * A volume that a container can write to.
   *
   * @param claim empty if it has none
   */
  private record Mount(String path, String claim) {
    static Optional<Mount> of(Pod pod, JsonNode mount) {
      String name = mount.path("name").asText();
      return pod.resource().list("/spec/volumes").stream()
          .filter(volume -> volume.path("name").asText().equals(name))
          .filter(volume -> Stream.of("configMap", "secret", "projected").noneMatch(volume::has))
          .findFirst()
          .map(volume ->
              new Mount(
                  mount.path("mountPath").asText().replaceFirst("/$", ""),
                  volume.has("ephemeral")
                      ? pod.name() + "-" + name
                      : volume.at("/persistentVolumeClaim/claimName").asText()));
    }

    boolean holds(String file) {
      return (file + "/").startsWith(path + "/");
    }
  }
}
