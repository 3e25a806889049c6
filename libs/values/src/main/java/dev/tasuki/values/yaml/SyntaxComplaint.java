package dev.tasuki.values.yaml;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;

/** Says in an author's words what a YAML parser found, and what to write instead. */
final class SyntaxComplaint {
  private static final int LINES_BEFORE = 3;

  private final SourceText source;
  private final MarkedYamlEngineException found;
  private final Place place;
  private final Place begin;

  private SyntaxComplaint(SourceText source, MarkedYamlEngineException found) {
    this.source = source;
    this.found = found;
    this.place = place(found.getProblemMark().or(found::getContextMark));
    this.begin = place(found.getContextMark().or(found::getProblemMark));
  }

  static Problem of(SourceText source, MarkedYamlEngineException found) {
    return new SyntaxComplaint(source, found).problem();
  }

  private Place place(Optional<Mark> mark) {
    return mark.map(at -> YamlReader.place(source.file(), at)).orElse(Place.ofFile(source.file()));
  }

  private Problem problem() {
    return lookAlike().or(this::quoteWithinQuotes).orElseGet(this::inWords);
  }

  /**
   * Looks for a quote inside a quoted string, on the line of the error or the line where the faulty
   * construct begins.
   */
  private Optional<Problem> quoteWithinQuotes() {
    for (int number : List.of(begin.line(), place.line())) {
      String text = source.line(number).orElse("");
      Optional<QuotedText.Early> early = QuotedText.early(text);
      if (early.isPresent()) {
        return Optional.of(
            at(
                in(number, text, early.get().at()),
                Text.of(
                    "quote.text-left-over",
                    early.get().quote(),
                    text.codePointCount(0, early.get().begin()) + 1),
                early.get().correction()));
      }
    }
    return Optional.empty();
  }

  /** YAML often notices only lines later. */
  private Optional<Problem> lookAlike() {
    int first = Math.max(1, Math.min(begin.line(), place.line() - LINES_BEFORE));
    for (int number = place.line(); number >= first; number--) {
      String text = source.line(number).orElse("");
      Optional<LookAlikes.Sign> sign = LookAlikes.inStructure(text);
      if (sign.isPresent()) {
        return Optional.of(
            at(
                in(number, text, sign.get().at()),
                Text.of("sign.in-yaml", sign.get().name()),
                sign.get().correction()));
      }
    }
    return Optional.empty();
  }

  private Place in(int number, String text, int at) {
    return new Place(source.file(), number, text.codePointCount(0, at) + 1, 1);
  }

  private Problem inWords() {
    String context = Optional.ofNullable(found.getContext()).orElse("");
    String problem = Optional.ofNullable(found.getProblem()).orElse("");
    if (problem.contains("cannot start any token")) {
      return noToken();
    }
    if (context.contains("quoted scalar")) {
      return at(begin, Text.of("quote.unclosed"), Text.of("quote.unclosed.hint"));
    }
    if (context.contains("an alias") || context.contains("an anchor")) {
      return at(
          begin, Text.of("yaml.reserved-sign", sign(begin)), Text.of("yaml.reserved-sign.hint"));
    }
    if (context.contains("a tag")) {
      return at(begin, Text.of("bang.tag"), Text.of("bang.tag.hint"));
    }
    if (context.contains("flow mapping") || context.contains("flow sequence")) {
      return inBraces();
    }
    if (problem.contains("mapping values are not allowed")) {
      return colon();
    }
    if (problem.contains("expected <block end>")) {
      return blockEnd(problem);
    }
    return at(
        place,
        context.isEmpty()
            ? Text.of("yaml.invalid", problem)
            : Text.of("yaml.invalid-in-context", context, problem),
        Text.EMPTY);
  }

  private Problem noToken() {
    String sign = sign(place);
    if (line(place).strip().startsWith("```")) {
      return at(place, Text.of("yaml.fence"), Text.of("yaml.fence.hint"));
    }
    return sign.equals("\t")
        ? at(place, Text.of("yaml.tab"), Text.of("yaml.tab.hint"))
        : at(
            place,
            Text.of("yaml.wrong-first-sign", sign),
            Text.of("yaml.wrong-first-sign.hint", sign));
  }

  private Problem inBraces() {
    if (sign(place).equals("{") && before(place).endsWith("$")) {
      return at(place, Text.of("yaml.template-in-braces"), Text.of("yaml.template-in-braces.hint"));
    }
    String open = sign(begin);
    return at(
        begin,
        Text.of("yaml.unclosed", open, place.line(), place.column()),
        Text.of("yaml.unclosed.hint", open.equals("[") ? "]" : "}"));
  }

  private Problem colon() {
    String before = before(place);
    return before.contains(": ")
        ? at(place, Text.of("yaml.colon-in-text"), Text.of("yaml.colon-in-text.hint"))
        : otherColumn();
  }

  private Problem blockEnd(String problem) {
    String before = before(place).strip();
    if (problem.contains("<scalar>") && !before.isEmpty()) {
      boolean braces = before.endsWith("}") || before.endsWith("]");
      return at(
          place,
          Text.of("yaml.text-after-end", braces ? Text.of("word.bracket") : Text.of("word.quote")),
          Text.of("yaml.text-after-end.hint"));
    }
    return otherColumn();
  }

  private Problem otherColumn() {
    if (line(place).substring(0, Math.max(0, indent(place))).contains("\t")) {
      return at(place, Text.of("yaml.tab.indent"), Text.of("yaml.tab.hint"));
    }
    return at(
        new Place(place.file(), place.line(), indent(place) + 1, 1),
        Text.of("yaml.wrong-column", indent(place) + 1),
        Text.of("yaml.wrong-column.hint"));
  }

  private int indent(Place at) {
    String text = line(at);
    return text.length() - text.stripLeading().length();
  }

  private String line(Place at) {
    return source.line(at.line()).orElse("");
  }

  /** The characters of the line before this place. */
  private String before(Place at) {
    String text = line(at);
    int[] characters = text.codePoints().toArray();
    int end = Math.clamp(at.column() - 1, 0, characters.length);
    return new String(characters, 0, end);
  }

  private String sign(Place at) {
    int[] characters = line(at).codePoints().toArray();
    return at.column() >= 1 && at.column() <= characters.length
        ? Character.toString(characters[at.column() - 1])
        : "";
  }

  private static Problem at(Place place, Text message, Text hint) {
    Problem problem = Problem.error(RunbookError.YAML_SYNTAX, place, message);
    return hint.isEmpty() ? problem : problem.withHint(hint);
  }
}
