package dev.tasuki.starter.slack;

import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.starter.slack.dialog.Dialogs;
import dev.tasuki.starter.slack.dialog.SlackReply;
import dev.tasuki.starter.slack.dialog.SlackReply.Mistakes;
import dev.tasuki.starter.slack.dialog.SlackReply.Modal;
import dev.tasuki.starter.slack.dialog.SlackReply.Options;
import dev.tasuki.starter.slack.dialog.SlackReply.Refused;
import dev.tasuki.starter.slack.dialog.SlackReply.Said;
import dev.tasuki.starter.slack.dialog.SlackRequest;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the reply to one request to its person. Slack waits three seconds, and lets a window be
 * opened only within them: work that takes longer shows that it goes on, and its reply follows.
 */
record ReplyDelivery(
    SlackRequest request, Supplier<Locale> language, SlackCalls calls, Executor threads) {
  private static final Logger LOG = LoggerFactory.getLogger(ReplyDelivery.class);
  private static final Duration BEFORE_OPENING = Duration.ofMillis(1_200);
  private static final Duration BEFORE_ANSWERING = Duration.ofSeconds(2);

  /** The body of the answer to Slack itself; empty for a plain acknowledgement. */
  String deliver(CompletableFuture<SlackReply> work) {
    return switch (request.kind()) {
      case CHOICES ->
          Json.write(
              within(work, BEFORE_ANSWERING)
                  .filter(Options.class::isInstance)
                  .orElseGet(() -> Dialogs.typedOnly(request)));
      case FORM -> form(work);
      case COMMAND, BUTTON, OTHER -> {
        if (request.kind() == SlackRequest.Kind.COMMAND
            && work.isDone()
            && work.join() instanceof Refused(var why)) {
          yield SlackCalls.json(Said.of(why));
        }
        threads.execute(() -> follow(work));
        yield "";
      }
    };
  }

  private String form(CompletableFuture<SlackReply> work) {
    // The window closes only once the person has been told in the channel.
    CompletableFuture<Boolean> told =
        work.thenApplyAsync(
            reply -> reply instanceof Said said && calls.tell(request, said), threads);
    Optional<Boolean> closes = within(told, BEFORE_ANSWERING);
    if (closes.isEmpty()) {
      // Delay the update until Slack has this response, which would otherwise overwrite it.
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, threads)
          .execute(() -> replace(request.window(), work.join()));
      return update(Modal.withBanner(request, Text.of("dialog.working").in(language.get())));
    }
    if (work.join() instanceof Mistakes(var byField)) {
      return Json.write(Map.of("response_action", "errors", "errors", byField));
    }
    return closes.get() ? "" : update(asModal(work.join()));
  }

  private void follow(CompletableFuture<SlackReply> work) {
    String window = request.window();
    if (window.isEmpty()
        && Dialogs.mayNeedWindow(request)
        && within(work, BEFORE_OPENING).isEmpty()) {
      window = open(asModal(Said.of(Text.of("dialog.working").in(language.get()))));
    }
    SlackReply reply = work.join();
    Optional<Said> message =
        switch (reply) {
          case Said said -> Optional.of(said);
          case Refused(var why) -> Optional.of(Said.of(why));
          default -> Optional.empty();
        };
    if (message.isPresent() && request.window().isEmpty()) {
      boolean told = calls.tell(request, message.get());
      if (!window.isEmpty()) {
        var _ =
            replace(
                window,
                told ? Said.of(Text.of("dialog.answered-in-channel").in(language.get())) : reply);
      }
      return;
    }
    boolean shown =
        window.isEmpty()
            ? reply instanceof Modal modal && !open(modal).isEmpty()
            : replace(window, reply);
    if (message.isPresent()) {
      calls.tell(request, message.get());
    } else if (!shown) {
      calls.tell(request, Said.of(Text.of("dialog.unopened").in(language.get())));
    }
  }

  /** Id of the window; empty if Slack did not open it. */
  private String open(Modal modal) {
    try {
      return calls.open(request, modal);
    } catch (SlackCalls.Failed e) {
      LOG.warn("Slack opened no window for {}: {}", request.user(), e.word());
      return "";
    }
  }

  /** Updates the modal. Returns false if the user is still waiting for the reply. */
  private boolean replace(String window, SlackReply reply) {
    try {
      calls.replace(request, window, asModal(reply));
      return true;
    } catch (SlackCalls.Failed e) {
      LOG.warn("Slack did not update a window of {}: {}", request.user(), e.word());
      if (request.kind() == SlackRequest.Kind.FORM && reply instanceof Refused(var why)) {
        calls.tell(request, Said.of(why));
      }
      return Set.of("hash_conflict", "not_found").contains(e.word());
    }
  }

  private Modal asModal(SlackReply reply) {
    return switch (reply) {
      case Modal modal -> modal;
      case Said said -> Modal.of(request, language.get(), "dialog.home", "", "", said.blocks());
      case Refused(var why) ->
          request.window().isEmpty()
              ? asModal(Said.of(why))
              : Modal.withBanner(request, "⚠ " + why);
      case Mistakes(var byField) ->
          asModal(new Refused(SlackText.lines(String.join("\n", byField.values()), 2_000)));
      case Options _ -> throw new IllegalArgumentException("options are no window");
    };
  }

  private static String update(Modal modal) {
    return Json.write(Map.of("response_action", "update", "view", modal.view()));
  }

  private static <T> Optional<T> within(CompletableFuture<T> work, Duration time) {
    return work.thenApply(Optional::of)
        .completeOnTimeout(Optional.empty(), time.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }
}
