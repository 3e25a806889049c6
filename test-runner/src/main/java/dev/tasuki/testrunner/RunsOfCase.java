package dev.tasuki.testrunner;

import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.values.time.LoadAwareDeadline;
import io.temporal.client.WorkflowClient;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;

/** The runs of a case, as responders speak to them. */
record RunsOfCase(WorkflowClient client, Signer signer, Executor threads) {
  /** The timeout on an idle machine. A run normally answers immediately. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** The run does not answer: the server has broken it. */
  static final class StandsStill extends RuntimeException {
    private static final long serialVersionUID = 1;

    StandsStill(TimeoutException e) {
      super("the run does not answer", e);
    }
  }

  /**
   * What the run answers.
   *
   * @param what is said; it is signed here
   */
  <T extends Record> Answer say(String run, String update, T what) {
    CompletableFuture<Answer> answer =
        CompletableFuture.supplyAsync(
            () ->
                client.newUntypedWorkflowStub(run).update(update, Answer.class, signer.sign(what)),
            threads);
    try {
      return LoadAwareDeadline.after(PATIENCE).await(answer);
    } catch (TimeoutException e) {
      throw new StandsStill(e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException refused) {
        throw refused;
      }
      throw new IllegalStateException(update + " could not be said", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
