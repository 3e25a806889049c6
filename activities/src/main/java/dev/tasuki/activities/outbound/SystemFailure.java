package dev.tasuki.activities.outbound;

import dev.tasuki.activities.dispatch.FailureReader;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.util.Optional;
import java.util.function.Supplier;

/** A request to a named system failed. It has no cause, since that may quote a secret. */
public final class SystemFailure extends RuntimeException {
  /** Lets {@code FailureMapper} classify these exceptions. */
  public static final FailureReader READER =
      thrown -> thrown instanceof SystemFailure failed ? Optional.of(failed.how) : Optional.empty();

  private static final long serialVersionUID = 1L;

  private final transient TargetFailure how;

  private final String reason;

  public SystemFailure(TargetFailure how) {
    this(how, "");
  }

  public SystemFailure(TargetFailure how, String reason) {
    super(how.message());
    this.how = how;
    this.reason = reason;
  }

  /** Why the system forbids the request, in its own words; empty for any other failure. */
  public Optional<String> reason() {
    return Optional.of(reason).filter(said -> !said.isEmpty());
  }

  public TargetFailure how() {
    return how;
  }

  /** Whether the system answered with this refusal. */
  public boolean is(RunbookError code) {
    return how instanceof TargetFailure.Refused refused && refused.code() == code;
  }

  /** Runs what follows a change that was made: its failure must not say that nothing happened. */
  public static <T> T afterChange(Supplier<T> rest) {
    try {
      return rest.get();
    } catch (RuntimeException e) {
      Text why =
          switch (e) {
            case SystemFailure failed -> failed.how.text();
            case RunbookException known -> known.text();
            default -> CauseText.of(e);
          };
      throw HttpFailures.unanswered(why);
    }
  }
}
