package dev.tasuki.runs.view;

import dev.tasuki.runs.view.RunView.Held;
import dev.tasuki.runs.view.RunView.Question;
import dev.tasuki.values.message.Messages;
import dev.tasuki.values.message.Text;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a run does now, in one line of the reader's language. The line is not escaped. */
public final class NowText {
  private NowText() {}

  /** In Japanese for {@code ja}; otherwise as the run itself says it. */
  public static String of(RunView view, Locale language) {
    return of(view, language, text -> text.in(language));
  }

  /** The same, with times in a zone. */
  public static String of(RunView view, Locale language, ZoneId zone) {
    return of(view, language, text -> LocalTimes.in(text, language, zone));
  }

  /** The same for a terminal, where a step is named as in the tree below. */
  static String byTitles(RunView view, Locale language, ZoneId zone) {
    Messages messages = Messages.of(NowText.class, language);
    Text now = view.nowText();
    if (now.argumentOf("held-at-waits", 0).isPresent() && !view.held().isEmpty()) {
      Held first = view.held().getFirst();
      return messages.text(
          "now.held",
          StepHeading.named(view, first.path(), language),
          String.join(", ", first.ways()));
    }
    boolean undoes = now.argumentOf("now.undoes", 0).isPresent();
    if (!undoes && now.argumentOf("now.runs", 0).isEmpty()) {
      return of(view, language, zone);
    }
    List<StepView> under = view.steps().stream().filter(NowText::underWay).toList();
    if (under.isEmpty()) {
      // The steps of a premise or a guard are not in the tree.
      return messages.text("now.checks");
    }
    Text detail = under.getLast().detailInWords();
    return messages.text(
        undoes ? "now.undoes" : "now.runs",
        StepHeading.text(under.getLast(), messages),
        detail.isEmpty() ? "" : " · " + LocalTimes.in(detail, language, zone));
  }

  private static String of(RunView view, Locale language, Function<Text, String> shown) {
    if (view.unverified()) {
      return shown.apply(view.result());
    }
    if (!language.getLanguage().equals("ja") || view.state() == RunState.PAUSED) {
      return shown.apply(view.nowText());
    }
    Messages messages = Messages.of(NowText.class, language);
    if (view.state().ended()) {
      return messages.text("run." + view.state().word()) + ": " + shown.apply(view.result());
    }
    if (view.state() == RunState.HELD && !view.held().isEmpty()) {
      Held first = view.held().getFirst();
      return messages.text(
          "now.held",
          StepHeading.named(view, first.path(), language),
          String.join(", ", first.ways()));
    }

    if (!view.questions().isEmpty()) {
      Question first = view.questions().getFirst();
      return first.approved().isEmpty()
          ? messages.text("now.asks", groups(first.missing()), first.ask())
          : messages.text(
              "now.asks.more",
              groups(first.missing()),
              first.ask(),
              first.given(),
              first.approvals().size());
    }
    List<StepView> under = view.steps().stream().filter(NowText::underWay).toList();
    if (under.isEmpty()) {
      return messages.text("now.begins");
    }
    StepView last = under.getLast();
    String title = StepHeading.text(last, messages);
    return messages.text(
        view.state() == RunState.UNDOING ? "now.undoes" : "now.runs",
        title,
        last.detail().isEmpty() ? "" : " · " + shown.apply(last.detailText()));
  }

  private static boolean underWay(StepView step) {
    return switch (step.state()) {
      case RUNNING, WAITING, UNKNOWN -> true;
      case PENDING, DONE, SKIPPED, FAILED, TIMED_OUT, DENIED, HELD, NOT_RUN -> false;
    };
  }

  private static String groups(List<List<String>> approvals) {
    return approvals.stream()
        .map(groups -> String.join("/", groups))
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
