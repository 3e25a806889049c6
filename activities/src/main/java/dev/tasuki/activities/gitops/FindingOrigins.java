package dev.tasuki.activities.gitops;

import com.google.common.base.Throwables;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.gitops.TraceFault;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.diagnosis.FaultOrigin;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a finding the commit behind a cause, and the fix in Git. The finding is whole without them.
 *
 * @param deadline by {@link System#nanoTime}. A fetch that takes longer goes on, and serves the
 *     next diagnosis
 */
public record FindingOrigins(Tracer tracer, long deadline) {
  private static final Logger LOG = LoggerFactory.getLogger(FindingOrigins.class);

  private static final Set<Fix.Action> TRACED =
      EnumSet.of(
          Fix.Action.ROLL_BACK,
          Fix.Action.SET_FIELD,
          Fix.Action.RAISE_MEMORY,
          Fix.Action.RAISE_CPU,
          Fix.Action.RAISE_QUOTA);

  public FaultOrigin of(CauseKind cause, Fix fix) {
    if (!TRACED.contains(fix.action())) {
      return FaultOrigin.UNKNOWN;
    }
    String action = fix.action().name().toLowerCase(Locale.ROOT).replace('_', '-');
    TraceFault.Input input =
        new TraceFault.Input(
            fix.namespace(),
            fix.object(),
            action,
            fix.field(),
            fix.container(),
            fix.toRevision(),
            fix.after(),
            "argocd",
            Json.convert(cause, String.class));
    FutureTask<TraceFault.Output> withGit = new FutureTask<>(() -> tracer.trace(input, true));
    Thread.ofPlatform().daemon().name("origin").start(withGit);
    try {
      return origin(withGit.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn(
          "the repository of {} was not read: {}",
          input.object(),
          Throwables.getRootCause(e).toString());
      return withoutGit(input, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("cluster.stopping"), e);
    }
  }

  private FaultOrigin withoutGit(TraceFault.Input input, Exception why) {
    try {
      if (why.getCause() instanceof SystemFailure ofGit) {
        return origin(tracer.without(input, ofGit));
      }
      // Git may only be slow, so it is still open whether a commit can fix the fault.
      return new FaultOrigin(
          origin(tracer.trace(input, false)).commit(), Text.EMPTY, Optional.empty());
    } catch (KubernetesClientException | RunbookException e) {
      LOG.warn("the sync that changed {} was not read: {}", input.object(), e.getMessage());
      return FaultOrigin.UNKNOWN;
    }
  }

  private static FaultOrigin origin(TraceFault.Output traced) {
    Text commit = traced.origin().isEmpty() ? Text.EMPTY : traced.origin();
    if (!traced.way().equals("git")) {
      return new FaultOrigin(commit, Text.EMPTY, Optional.of(traced));
    }
    TraceFault.GitFix fix = traced.fix();
    return new FaultOrigin(
        commit,
        fix.revert().isEmpty()
            ? Text.of("trace.would-set", OutsideText.line(fix.file(), 200), fix.from(), fix.to())
            : Text.of("trace.would-restore", OutsideText.line(fix.file(), 200)),
        Optional.of(traced));
  }
}
