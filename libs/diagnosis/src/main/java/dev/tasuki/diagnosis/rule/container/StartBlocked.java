package dev.tasuki.diagnosis.rule.container;

import static dev.tasuki.diagnosis.change.TemplateFields.CLASSES;
import static dev.tasuki.diagnosis.change.TemplateFields.COMMAND;
import static dev.tasuki.diagnosis.change.TemplateFields.ENVIRONMENT;
import static dev.tasuki.diagnosis.change.TemplateFields.HOST_ACCESS;
import static dev.tasuki.diagnosis.change.TemplateFields.IMAGE;
import static dev.tasuki.diagnosis.change.TemplateFields.RESOURCES;
import static dev.tasuki.diagnosis.change.TemplateFields.SECURITY_CONTEXT;
import static dev.tasuki.diagnosis.change.TemplateFields.VOLUMES;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.PodRule;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kubelet cannot mount a volume, set up the pod's network, or create the container. */
public final class StartBlocked implements PodRule {

  private static final Pattern NO_ADDRESS =
      Pattern.compile(
          "(?i)failed to assign an IP|no IP addresses available|no available IP|no IPs available|range is full|failed to request IPv[46] addresses");

  /** Errors that would affect a pod of any revision. */
  private static final Pattern OF_THE_NODE =
      Pattern.compile(
          "(?i)no space left|Multi-Attach|is reserved for|context deadline exceeded|too many open files|AttachmentLimitExceeded");

  /** Words of the runtime, and the fields of a template that can cause them. */
  private static final List<Map.Entry<Pattern, TemplateFields>> SANDBOX_FIELDS =
      List.of(
          Map.entry(Pattern.compile("(?i)runtime ?(handler|class)|no runtime for"), CLASSES),
          Map.entry(Pattern.compile("(?i)sysctl|/proc/sys"), anyOf(SECURITY_CONTEXT, HOST_ACCESS)),
          Map.entry(Pattern.compile("(?i)seccomp|apparmor|selinux"), SECURITY_CONTEXT),
          Map.entry(Pattern.compile("(?i)cgroup|memory"), RESOURCES));

  @Override
  public Optional<Suspect> check(Failure failure) {
    Container container = failure.container();
    if (container.waiting().startsWith("CreateContainer")) {
      TemplateFields fields = anyOf(SECURITY_CONTEXT, COMMAND, VOLUMES, IMAGE, ENVIRONMENT);
      return Optional.of(blocked(failure, container.waitingMessage(), Optional.of(fields)));
    }
    boolean begun =
        failure.pod().containers().stream()
            .anyMatch(one -> one.started().isAfter(Instant.EPOCH) || one.running());
    if (begun || container.waiting().isEmpty()) {
      return Optional.empty();
    }
    return Stream.of("FailedAttachVolume", "FailedMount")
        .flatMap(failure::events)
        .filter(said -> !said.contains("failed to sync"))
        .findFirst()
        .map(said -> unmounted(failure, said))
        .or(() ->
            Stream.of("FailedCreatePodSandBox", "NetworkNotReady")
                .flatMap(failure::events)
                .findFirst()
                .map(said -> withoutSandbox(failure, said)));
  }

  private static Suspect unmounted(Failure failure, String said) {
    Text summary =
        Text.of("diagnosis.mount", failure.pod(), failure.workload(), Phrases.quoted(said));
    Suspect suspect =
        failure.suspect(CauseKind.MOUNT, summary).advise(Text.of("diagnosis.mount-advice"));
    return OF_THE_NODE.matcher(said).find() ? suspect : failure.orRelease(suspect, VOLUMES);
  }

  private static Suspect withoutSandbox(Failure failure, String said) {
    if (NO_ADDRESS.matcher(said).find()) {
      String node = failure.pod().node();
      Text summary =
          Text.of("diagnosis.no-address", node, failure.workload(), Phrases.quoted(said));
      return failure
          .suspectNode(CauseKind.POD_ADDRESSES, summary)
          .advise(
              said.contains("aws-cni")
                  ? Text.of("diagnosis.no-address-aws")
                  : Text.of("diagnosis.no-address-advice"));
    }
    return blocked(
        failure,
        said,
        SANDBOX_FIELDS.stream()
            .filter(one -> one.getKey().matcher(said).find())
            .map(Map.Entry::getValue)
            .findFirst());
  }

  /** Blames a release only for the fields that the message points at. */
  private static Suspect blocked(Failure failure, String said, Optional<TemplateFields> fields) {
    String node = failure.pod().node();
    Text summary = Text.of("diagnosis.start-blocked", node, failure.where(), Phrases.quoted(said));
    Suspect suspect =
        failure
            .suspect(CauseKind.START_BLOCKED, summary)
            .advise(Text.of("diagnosis.start-blocked-advice"));
    return fields.isEmpty() || OF_THE_NODE.matcher(said).find()
        ? suspect
        : failure.orRelease(suspect, fields.get());
  }
}
