package dev.tasuki.starter.library;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.runbook.library.BranchCommit;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Tells users in chat that the followed branch is not in force, and when it is again. All starters
 * give a notice the same key, so it is posted once. For one thread.
 */
public final class BranchNotices {
  /** A Git server that is restarted is not worth a message. */
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final TasukiConfiguration configuration;
  private final BiConsumer<Notice, List<String>> once;
  private final InstantSource clock;

  /** The key of the last problem that users were told of, until they are told that it is over. */
  private Optional<String> open = Optional.empty();

  public BranchNotices(
      TasukiConfiguration configuration,
      BiConsumer<Notice, List<String>> once,
      InstantSource clock) {
    this.configuration = configuration;
    this.once = once;
    this.clock = clock;
  }

  public void tell(SourceState state) {
    if (configuration.branch().isEmpty()) {
      return;
    }
    String inForce = state.commit().map(BranchCommit::text).orElse("");
    Optional<SourceState.Outage> outage =
        state.unreadable().filter(it -> !clock.instant().isBefore(it.since().plus(PATIENCE)));
    if (outage.isPresent()) {
      problem(outage.get().why(), "unreadable", inForce);
    } else if (state.refused().isPresent()) {
      SourceState.Refusal refusal = state.refused().get();
      problem(refusal.why(), "refused", refusal.commit().map(BranchCommit::text).orElse(""));
    } else if (open.isPresent() && state.problem().isEmpty()) {
      send(
          Notice.Kind.BRANCH_IN_FORCE,
          Text.of("branch.reload.origin", inForce),
          "",
          List.of("branch-in-force", open.get(), inForce));
      open = Optional.empty();
    }
  }

  private void problem(Text why, String kind, String commit) {
    send(Notice.Kind.BRANCH_REFUSED, why, "tasuki doctor", List.of("branch", kind, commit));
    open = Optional.of(kind + " " + commit);
  }

  private void send(Notice.Kind kind, Text text, String command, List<String> key) {
    Text said = Text.literal(Masks.over(text.in(configuration.language())));
    once.accept(new Notice(kind, "", "", Optional.empty(), said, command), key);
  }
}
