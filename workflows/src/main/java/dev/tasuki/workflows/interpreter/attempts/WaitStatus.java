package dev.tasuki.workflows.interpreter.attempts;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Until;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.expression.ResultFields;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Values;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.ValueText;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What an {@code until} saw at its last try: its {@code status}, or else the values that its
 * condition read. It only reports, and never fails the step.
 */
final class WaitStatus {
  private static final int MOST_CHARACTERS = 400;
  private static final int MOST_FIELDS = 8;
  private static final int MOST_ITEMS = 5;
  private static final int LONGEST_VALUE = 80;

  /** Actions return no secrets, but a system may keep one in an ordinary field. */
  private static final Pattern SECRET =
      Pattern.compile(
          "(?i)(password|passphrase|secret|token|credentials?|(api|access|private)_?key)$");

  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+");

  private final Run run;
  private final Node node;
  private final Until until;
  private final Object result;

  WaitStatus(Run run, Node node, Until until, Object result) {
    this.run = run;
    this.node = node;
    this.until = until;
    this.result = result;
  }

  /** Explains a timeout; empty if the step has no {@code until}, or never got a result. */
  static Text atDeadline(Run run, Node node) {
    Optional<Until> until = node.action().until();
    if (until.isEmpty() || run.step(node).result.output().isEmpty()) {
      return Text.EMPTY;
    }
    return run.scope
        .results()
        .of(node)
        .map(result -> new WaitStatus(run, node, until.get(), result).late())
        .orElse(Text.EMPTY);
  }

  Bindings bindings() {
    return run.scope.of(node).with("result", result);
  }

  /** The status of a waiting step. Older rules keep it constant, since each change is announced. */
  Text waiting() {
    Optional<Instant> since = run.step(node).until.holdsSince();
    if (!run.memory.follows(RuleChange.WAITS_SAY_WHAT_THEY_SEE)) {
      return since
          .map(this::holding)
          .orElseGet(() -> Text.of("run.not-yet", Run.cut(until.condition().text(), 200)));
    }
    return since.isPresent() || until.status().isPresent() ? late() : Text.of("wait.for", seen());
  }

  Text late() {
    return run.step(node)
        .until
        .holdsSince()
        .map(since -> Text.of("wait.and", seen(), holding(since)))
        .orElseGet(this::seen);
  }

  Text seen() {
    return seen(until.condition());
  }

  /** The status after {@code give-up} has become true. */
  Text givenUp() {
    return seen(until.giveUp().orElseThrow());
  }

  private Text holding(Instant since) {
    return Text.of(
        "wait.holds-since", since, ValueText.of(run.templates.duration(node, until.stable())));
  }

  private Text seen(Expression condition) {
    Optional<Template> status = until.status();
    if (status.isEmpty()) {
      return values(condition);
    }
    try {
      String words = plain(Expressions.report(status.get(), bindings())).strip();
      return words.isEmpty() ? values(condition) : Text.literal(words).cut(MOST_CHARACTERS);
    } catch (RunbookException e) {
      return Text.of("wait.no-status", values(condition), e.error().id());
    }
  }

  private Text values(Expression condition) {
    List<ResultFields.Field> fields = ResultFields.of(condition, result);
    if (fields.isEmpty()) {
      return Text.of("wait.no-values");
    }
    List<Text> shown = new ArrayList<>();
    for (ResultFields.Field field : fields.stream().limit(MOST_FIELDS).toList()) {
      boolean secret = SECRET.matcher(field.name()).find();
      shown.add(Text.of("wait.value", field.name(), value(field.value(), secret)));
    }
    if (fields.size() > MOST_FIELDS) {
      shown.add(Text.of("wait.more", fields.size() - MOST_FIELDS));
    }
    return Text.join(", ", shown).cut(MOST_CHARACTERS);
  }

  /** Shows only the size of a map, because the condition did not name its entries. */
  private static Text value(Object value, boolean secret) {
    return switch (value) {
      case Optional<?> optional ->
          optional.map(inner -> value(inner, secret)).orElse(Text.of("wait.absent"));
      case String text when secret && !text.isEmpty() -> Text.of("wait.hidden");
      case String text -> Text.literal(Json.write(plain(ShortText.of(text, LONGEST_VALUE))));
      case Map<?, ?> map -> Text.of("wait.entries", map.size());
      case List<?> list when list.stream().anyMatch(Map.class::isInstance) ->
          Text.of("wait.entries", list.size());
      case List<?> list -> items(list, secret);
      default -> Values.text(value).map(Text::literal).orElse(Text.of("wait.hidden"));
    };
  }

  private static Text items(List<?> list, boolean secret) {
    List<Text> shown = new ArrayList<>();
    list.stream().limit(MOST_ITEMS).forEach(item -> shown.add(value(item, secret)));
    if (list.size() > MOST_ITEMS) {
      shown.add(Text.of("wait.more", list.size() - MOST_ITEMS));
    }
    return Text.join("", "[", Text.join(", ", shown), "]");
  }

  private static String plain(String text) {
    return INVISIBLE.matcher(text).replaceAll(" ");
  }
}
