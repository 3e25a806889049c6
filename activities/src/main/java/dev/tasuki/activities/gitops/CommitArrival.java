package dev.tasuki.activities.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.kubernetes.control.Controller;
import dev.tasuki.activities.kubernetes.control.GitSource;
import dev.tasuki.activities.kubernetes.control.RunningSync;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.gitops.ReadSyncStatus;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How far a commit has come on its way through a controller, and what it waits for.
 *
 * @param sources those of the controller that follow the commit's branch; at least one
 * @param below the controllers from the one below it down to that of the fixed object
 * @param object the fixed object as {@code Kind/name}; may be empty
 * @param hasCommit tells whether a revision contains the commit
 */
record CommitArrival(
    List<GitSource> sources, List<Controller> below, String object, Predicate<String> hasCommit) {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /**
   * A running sync without the commit.
   *
   * @param due whether the commit has reached its Application
   */
  private record Blocker(Controller application, RunningSync sync, boolean due) {}

  ReadSyncStatus.Output status(String commit, Instant now) {
    boolean seen = sources.stream().map(GitSource::seen).allMatch(hasCommit);
    List<Blocker> blockers = blockers(seen);
    boolean deployed = isApplied() && blockers.isEmpty();
    Optional<FluxWait> flux = FluxWait.of(deployer().object()).filter(_ -> !deployed);
    List<Text> reasons = new ArrayList<>();
    blockers.forEach(
        one -> reasons.add(Text.of("sync.blocks", one.application().shown(), one.sync().shown())));
    flux.ifPresent(wait ->
        reasons.add(
            Text.of(
                "sync.flux-waits",
                wait.until(),
                OutsideText.line(Masks.over(wait.message()), 200))));
    Text why = reasons.isEmpty() ? says() : Text.join(" ", reasons);
    List<Blocker> due = blockers.stream().filter(Blocker::due).toList();
    return new ReadSyncStatus.Output(
        seen,
        deployed,
        commit.isEmpty() ? why : summary(ShortHash.of(commit), seen, deployed, why),
        blockers.stream().map(one -> one.sync().id()).toList(),
        due.stream().map(one -> one.sync().id()).toList(),
        due.stream().anyMatch(one -> one.sync().began().plus(PATIENCE).isBefore(now)),
        flux.map(wait -> Math.max(0, Duration.between(now, wait.until()).toSeconds())).orElse(0L));
  }

  private Text summary(String hash, boolean seen, boolean deployed, Text why) {
    String controller = deployer().shown();
    if (deployed) {
      return Text.of("gitops.deployed", controller, hash);
    }
    return seen
        ? Text.of("gitops.not-deployed", controller, hash, why)
        : Text.of("gitops.not-seen", controller, hash, why);
  }

  private List<Blocker> blockers(boolean seen) {
    List<Blocker> blockers = new ArrayList<>();
    RunningSync.of(deployer().object())
        .filter(_ -> !isAttempted())
        .ifPresent(sync -> blockers.add(new Blocker(deployer(), sync, seen)));
    // A commit in a parent reaches the Applications below it as a change of their settings.
    boolean reached = isApplied() && blockers.isEmpty();
    for (Controller child : below) {
      Optional<RunningSync> sync = RunningSync.of(child.object());
      if (sync.isPresent() && (!reached || sync.get().hasOldSettings())) {
        blockers.add(new Blocker(child, sync.get(), reached));
        reached = false;
      }
    }
    return blockers;
  }

  private boolean isAttempted() {
    return sources.stream().map(GitSource::applied).allMatch(hasCommit);
  }

  /**
   * A sync that has applied the fix may wait for health forever, as for a StatefulSet whose stuck
   * pod has to be deleted first.
   */
  private boolean isApplied() {
    JsonNode own = deployer().object();
    String fixed =
        below.isEmpty() ? object : below.getFirst().kind() + "/" + below.getFirst().name();
    boolean awaitsHealth =
        RunningSync.of(own).filter(sync -> sync.hasApplied(fixed)).isPresent()
            || FluxWait.of(own)
                .filter(
                    wait -> !fixed.isEmpty() && wait.checksHealthOf(sources.getFirst().applied()))
                .isPresent();
    return (awaitsHealth && isAttempted())
        || sources.stream().map(CommitArrival::deployed).allMatch(hasCommit);
  }

  private Controller deployer() {
    return sources.getFirst().deployer();
  }

  /** The commit that the controller has fully deployed; empty if there is none. */
  static String deployed(GitSource source) {
    JsonNode status = source.deployer().object().path("status");
    if (source.deployer().tool() == Controller.Tool.ARGOCD) {
      // Argo CD does not sync a commit that the cluster matches already.
      return status.at("/sync/status").asText().equals("Synced")
          ? source.seen()
          : source.syncs().isEmpty() ? "" : source.syncs().getLast().commit();
    }
    boolean ready =
        status
            .path("conditions")
            .valueStream()
            .anyMatch(one ->
                one.path("type").asText().equals("Ready")
                    && one.path("status").asText().equals("True"));
    if (!ready) {
      return "";
    }
    // The version of a chart need not name a commit; then its source has to do.
    return source.applied().isEmpty() ? source.seen() : source.applied();
  }

  private Text says() {
    Controller deployer = deployer();
    if (!deployer.syncsByItself()) {
      return Text.of("gitops.not-automated");
    }
    JsonNode status = deployer.object().path("status");
    Stream<JsonNode> messages =
        Stream.concat(
            status.path("conditions").valueStream(),
            Stream.of(status.path("operationState"))
                .filter(state -> !state.path("phase").asText().equals("Succeeded")));
    return messages
        .map(one -> one.path("message").asText())
        .filter(message -> !message.isEmpty())
        .findFirst()
        .map(message -> Text.of("gitops.says", OutsideText.line(Masks.over(message), 200)))
        .orElse(Text.EMPTY);
  }
}
