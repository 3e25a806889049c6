package dev.tasuki.activities.gitops;

import com.google.common.base.Throwables;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.catalogue.kubernetes.diagnosis.Bilingual;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds to a finding the commit behind its first cause that Argo CD or Flux deploys. */
public final class FindingOrigins {
  private static final Logger LOG = LoggerFactory.getLogger(FindingOrigins.class);

  /**
   * A diagnosis does not wait for a large repository. Its fetch goes on, and serves the next one.
   */
  private static final Duration FOR_GIT = Duration.ofSeconds(4);

  private static final int MOST_EVIDENCE = 6;
  private static final Set<Fix.Action> TRACED =
      EnumSet.of(
          Fix.Action.ROLL_BACK,
          Fix.Action.SET_FIELD,
          Fix.Action.RAISE_MEMORY,
          Fix.Action.RAISE_CPU,
          Fix.Action.RAISE_QUOTA);

  private FindingOrigins() {}

  public static Diagnose.Output add(Diagnose.Output found, Tracer tracer) {
    Optional<Cause> cause =
        found.causes().stream()
            .filter(
                one ->
                    one.related()
                        && TRACED.contains(one.fix().action())
                        && one.managedBy().tool().matches("argocd|flux"))
            .findFirst();
    Optional<Bilingual> origin =
        cause.flatMap(one -> origin(input(one.fix()), tracer)).filter(text -> !text.en().isEmpty());
    if (origin.isEmpty()) {
      return found;
    }
    List<Cause> causes =
        found.causes().stream()
            .map(one -> one.equals(cause.orElseThrow()) ? with(one, origin.get()) : one)
            .toList();
    return new Diagnose.Output(
        found.workload(),
        found.desired(),
        found.available(),
        causes,
        found.finding().followedBy(origin.get()),
        found.details(),
        found.changes(),
        found.checked(),
        found.unread(),
        found.aws(),
        found.moreCauses(),
        found.moreObjects(),
        found.harmed(),
        found.harm(),
        found.leads(),
        found.series(),
        found.missingSignals(),
        found.unchecked());
  }

  private static TraceFault.Input input(Fix fix) {
    String action = fix.action().name().toLowerCase(Locale.ROOT).replace('_', '-');
    return new TraceFault.Input(
        fix.namespace(),
        fix.object(),
        action,
        fix.field(),
        fix.container(),
        fix.toRevision(),
        fix.after(),
        "argocd");
  }

  private static Optional<Bilingual> origin(TraceFault.Input input, Tracer tracer) {
    FutureTask<TraceFault.Output> withGit = new FutureTask<>(() -> tracer.trace(input, true));
    Thread.ofPlatform().daemon().name("origin").start(withGit);
    try {
      return Optional.of(withGit.get(FOR_GIT.toMillis(), TimeUnit.MILLISECONDS).origin());
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn(
          "the repository of {} was not read: {}",
          input.object(),
          Throwables.getRootCause(e).toString());
      return withoutGit(input, tracer);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("cluster.stopping"), e);
    }
  }

  /** The finding is whole without it. */
  private static Optional<Bilingual> withoutGit(TraceFault.Input input, Tracer tracer) {
    try {
      return Optional.of(tracer.trace(input, false).origin());
    } catch (KubernetesClientException | RunbookException e) {
      LOG.warn("the sync that changed {} was not read: {}", input.object(), e.getMessage());
      return Optional.empty();
    }
  }

  private static Cause with(Cause cause, Bilingual origin) {
    List<Bilingual> evidence =
        Stream.concat(cause.evidence().stream().limit(MOST_EVIDENCE - 1), Stream.of(origin))
            .toList();
    return new Cause(
        cause.kind(),
        cause.namespace(),
        cause.object(),
        cause.workload(),
        cause.pod(),
        cause.container(),
        cause.related(),
        cause.summary(),
        evidence,
        cause.ruledOut(),
        cause.symptoms(),
        cause.fix(),
        cause.managedBy(),
        cause.reason(),
        cause.error());
  }
}
