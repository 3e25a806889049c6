package dev.tasuki.runs.view;

import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.run.StepTitles;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the terminal, Slack, the console and agents show of a run's finding, in one language. They
 * only lay it out. Nothing is escaped, and what is not known is empty.
 *
 * @param alert that has led to the run
 * @param object at fault, with its namespace
 * @param cause the likeliest, or else how the diagnosis has ended
 * @param named whether a rule has named that cause
 * @param basis why that cause is believed; empty if the run's result or request quotes it
 * @param advice what would fix it, or what to do by hand
 * @param change the value that the fix would replace, and the new one
 * @param remark what the run says beyond its diagnosis
 * @param commands that only read, for copying
 * @param recovery the last measurement of the harm after a change
 */
public record FindingCard(
    String alert,
    String object,
    String harm,
    String cause,
    boolean named,
    List<String> evidence,
    String basis,
    String advice,
    Optional<ValueChange> change,
    String remark,
    List<String> route,
    List<String> otherCauses,
    List<String> leads,
    List<String> unchecked,
    List<String> commands,
    String recovery) {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][-A-Za-z0-9./]*");

  /** One value before and after a fix. */
  public record ValueChange(String before, String after) {}

  /**
   * Absent for a run that has diagnosed nothing, and that no diagnosis has led to. Also absent for
   * a fix that found nothing to do: its result says so, and the earlier finding no longer holds.
   */
  public static Optional<FindingCard> of(RunView run, Locale language) {
    if (run.isNeedlessFix()) {
      return Optional.empty();
    }
    Optional<RunFinding.FoundFault> first =
        run.results().finding().flatMap(it -> it.causes().stream().findFirst());
    String result = tellsResult(run) ? StepTitles.of(run).in(run.result()).in(language) : "";
    String cause =
        first
            .map(it -> it.summary().in(language))
            .or(() -> run.start().origin().map(FixOrigin::finding))
            .orElse(foundNothing(run) ? Text.of("view.finding.nothing").in(language) : result);
    String recovery =
        run.results()
            .finding()
            .flatMap(RunFinding::recovery)
            .map(it -> it.summary().in(language))
            .orElse("");
    if (cause.isEmpty() && recovery.isEmpty()) {
      return Optional.empty();
    }
    String harm =
        run.results()
            .finding()
            .flatMap(RunFinding::harm)
            .map(it -> it.in(language))
            .filter(it -> !cause.contains(it))
            .orElse("");
    return Optional.of(
        new FindingCard(
            run.start().alert().map(AlertOrigin::inWords).orElse(""),
            first.map(FindingCard::place).orElse(""),
            harm,
            cause,
            first.isPresent(),
            first.stream()
                .flatMap(it -> it.evidence().stream())
                .map(it -> it.in(language))
                .filter(it -> !harm.contains(it))
                .toList(),
            first
                .flatMap(RunFinding.FoundFault::basis)
                .filter(it -> !isQuoted(it, run))
                .map(it -> it.in(language))
                .orElse(""),
            first.map(it -> it.fix().in(language)).orElse(""),
            first
                .filter(it -> !it.before().equals(it.after()))
                .map(it -> new ValueChange(it.before(), it.after())),
            first.isEmpty() && run.start().origin().isEmpty() ? "" : remark(run, result, language),
            all(run, RunFinding::route).toList(),
            all(run, RunFinding::causes).skip(1).map(it -> it.summary().in(language)).toList(),
            all(run, RunFinding::leads)
                .map(it -> it.in(language))
                .filter(it -> !cause.contains(it))
                .toList(),
            all(run, RunFinding::unchecked).map(it -> it.in(language)).toList(),
            first.map(it -> commandsAbout(it.object(), run)).orElse(List.of()),
            recovery));
  }

  /**
   * For a row of a list: the first sentence in English. Japanese splits that sentence, so it stays
   * whole.
   */
  public String causeInOneLine() {
    Matcher end = Pattern.compile("[.](?= [A-Z0-9])").matcher(cause);
    return ShortText.of(named && end.find() ? cause.substring(0, end.end()) : cause, 300);
  }

  /** Whether the card of a run has all that its last message says, so that nobody shows both. */
  public static boolean tellsResult(RunView run) {
    return run.changeCount() == 0
        && run.leftOpen().isEmpty()
        && (run.state() == RunState.HANDED_OVER
            || (run.start().mode() == Mode.DIAGNOSE && run.state() == RunState.DONE));
  }

  /** Whether a text that is shown beside the card has the line, as a diagnosis's paragraph does. */
  private static boolean isQuoted(Text line, RunView run) {
    return Stream.concat(
            run.open().approvals().stream().map(OpenApproval::ask),
            Stream.of(tellsResult(run) ? "" : run.result().english()))
        .anyMatch(it -> it.contains(line.english()) || it.contains(line.in(Locale.JAPANESE)));
  }

  private static boolean foundNothing(RunView run) {
    return tellsResult(run) && run.result().equals(Text.of("ending.all-done"));
  }

  private static <T> Stream<T> all(RunView run, Function<RunFinding, List<T>> part) {
    return run.results().finding().map(part).stream().flatMap(List::stream);
  }

  private static String remark(RunView run, String result, Locale language) {
    Optional<Text> remark = run.results().finding().flatMap(RunFinding::remark);
    if (remark.isPresent() && tellsResult(run)) {
      // The sentence about failed reads ends with a colon if nothing follows it.
      return remark.get().in(language).strip().replaceFirst(":$", "");
    }
    return without(result, all(run, RunFinding::texts).toList());
  }

  /**
   * A {@code finish} without the key {@code finding}, as in the runs of earlier releases, quotes
   * its diagnoses in its message, which may have been cut within one of them.
   */
  private static String without(String message, List<Text> quoted) {
    String rest = message;
    for (String paragraph :
        quoted.stream()
            .flatMap(it -> Stream.of(it.english(), it.in(Locale.JAPANESE)))
            .filter(it -> !it.isEmpty())
            .toList()) {
      rest = rest.replace(paragraph, "").strip();
      if (rest.endsWith("…") && paragraph.startsWith(rest.substring(0, rest.length() - 1))) {
        return "";
      }
    }
    return rest;
  }

  /** The object at fault, with its namespace. */
  public static String place(RunFinding.FoundFault cause) {
    return cause.namespace().isEmpty() ? cause.object() : cause.namespace() + "/" + cause.object();
  }

  /** A runbook's own finding gives no commands, but a diagnosis of the same object does. */
  private static List<String> commandsAbout(String object, RunView run) {
    return all(run, RunFinding::causes)
        .filter(cause -> cause.object().equals(object))
        .map(FindingCard::commands)
        .filter(commands -> !commands.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /**
   * Names come from the cluster, so a command is offered only if a shell reads them as plain words.
   */
  private static List<String> commands(RunFinding.FoundFault cause) {
    if (!cause.object().contains("/")
        || cause.kind().matches("aws.*|runbook:.*")
        || !Stream.of(cause.namespace(), cause.object(), cause.pod(), cause.container())
            .allMatch(it -> it.isEmpty() || PLAIN.matcher(it).matches())) {
      return List.of();
    }
    String namespace = cause.namespace().isEmpty() ? "" : " -n " + cause.namespace();
    List<String> commands =
        new ArrayList<>(List.of("kubectl describe " + cause.object() + namespace));
    if (!cause.pod().isEmpty() && !namespace.isEmpty()) {
      commands.add(
          "kubectl logs "
              + cause.pod()
              + (cause.container().isEmpty() ? "" : " -c " + cause.container())
              + namespace);
    }
    return List.copyOf(commands);
  }
}
