package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.kubernetes.access.KubernetesFailures;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.problem.CauseText;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.concurrent.Future;

/** Says why a read of a snapshot has failed, whichever system it went to. */
public final class ReadFailures {
  private ReadFailures() {}

  public static boolean timedOut(Future<?> failed) {
    return failed.isCancelled() || CauseText.isTimeout(failed.exceptionNow());
  }

  public static Unread unread(String what, Future<?> failed) {
    if (timedOut(failed)) {
      return new Unread(what, Unread.Why.SLOW, "");
    }
    Throwable failure = failed.exceptionNow();
    boolean denied =
        (failure instanceof KubernetesClientException e
                && (e.getCode() == 401 || e.getCode() == 403))
            || (failure instanceof SystemFailure refused && refused.is(RunbookError.TARGET_DENIED));
    String said =
        failure instanceof KubernetesClientException e
            ? KubernetesFailures.text(e)
            : String.valueOf(failure.getMessage());
    return new Unread(
        what, denied ? Unread.Why.DENIED : Unread.Why.FAILED, ShortText.of(Masks.over(said), 200));
  }
}
