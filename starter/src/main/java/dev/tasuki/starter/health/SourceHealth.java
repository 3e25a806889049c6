package dev.tasuki.starter.health;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.systems.FollowedBranch;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.library.BranchCommit;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.SourceState;
import dev.tasuki.values.message.Text;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Optional;
import java.util.stream.Stream;

/** What the health check and the metrics say about the source of the team's runbooks. */
public final class SourceHealth implements MeterBinder {
  private static final int MOST_FAULTS = 10;

  private final Runbooks runbooks;
  private final boolean folders;
  private final Optional<FollowedBranch> followed;

  /**
   * The followed branch.
   *
   * @param commit the one in force; absent until one has been accepted
   * @param refused why the newest commit is not in force
   * @param unreachable why the branch could not be read at the last look
   */
  public record Branch(
      String name,
      Optional<String> commit,
      Optional<String> refused,
      Optional<String> unreachable) {}

  public SourceHealth(Runbooks runbooks, TasukiConfiguration configuration) {
    this.runbooks = runbooks;
    this.followed = configuration.branch();
    this.folders = followed.isEmpty() && !configuration.runbooks().isEmpty();
  }

  Optional<Branch> branch() {
    SourceState state = runbooks.state();
    return followed.map(branch ->
        new Branch(
            branch.title(),
            state.commit().map(BranchCommit::commit),
            state.refused().map(it -> it.why().english()),
            state.unreadable().map(it -> it.why().english())));
  }

  /** Why the file of a bundle is not the one in force. */
  Optional<String> bundleRefused() {
    return runbooks
        .state()
        .problem()
        .filter(_ -> followed.isEmpty() && !folders)
        .map(Text::english);
  }

  Optional<Diagnosis> problem() {
    SourceState state = runbooks.state();
    Text meanwhile =
        state
            .commit()
            .map(commit -> Text.of("branch.stays", commit.commit()))
            .orElseGet(() ->
                followed.isPresent()
                    ? Text.of("branch.stays.none")
                    : Text.of("branch.stays.files"));
    return state
        .problem()
        .filter(_ -> followed.isPresent() || folders)
        .map(why -> Diagnosis.degraded("runbooks", why.english(), meanwhile.english()));
  }

  Stream<Diagnosis> faults() {
    return runbooks.faults().stream()
        .limit(MOST_FAULTS)
        .map(fault ->
            Diagnosis.degraded(
                "runbooks",
                SourceState.Refusal.told(fault).english(),
                Text.of("branch.fault").english()));
  }

  @Override
  public void bindTo(MeterRegistry meters) {
    Gauge.builder("tasuki.bundle.refused", () -> bundleRefused().isPresent() ? 1 : 0)
        .description(
            "1 while another bundle lies at its place than the one in force, since it was refused.")
        .register(meters);
    Gauge.builder(
            "tasuki.bundle.made.seconds",
            () -> runbooks.state().bundle().map(is -> is.madeAt().getEpochSecond()).orElse(0L))
        .description(
            "When the bundle in force was packed, as Unix time; 0 where runbooks come from folders.")
        .register(meters);
    Gauge.builder(
            "tasuki.branch.refused", () -> branch().flatMap(Branch::refused).isPresent() ? 1 : 0)
        .description("1 while the newest commit of the followed branch is refused.")
        .register(meters);
    Gauge.builder(
            "tasuki.branch.unreachable",
            () -> branch().flatMap(Branch::unreachable).isPresent() ? 1 : 0)
        .description("1 while the followed branch cannot be read.")
        .register(meters);
  }
}
