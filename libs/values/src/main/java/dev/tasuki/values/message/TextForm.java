package dev.tasuki.values.message;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A {@link Text} as it is stored. A string is literal. A list is a key or one of the marks below,
 * and then its arguments, which are forms too: {@code ["apply.makes", "Job/backup"]}.
 */
final class TextForm {
  /** Finished English follows. */
  static final String UNKEYED = "?";

  /** A separator follows, and then the parts. */
  static final String JOINED = "+";

  /** Whole sentences follow. */
  static final String SENTENCES = ";";

  /** An instant follows. */
  static final String TIME = "@";

  /** The English and the Japanese follow. */
  static final String TRANSLATED = "=";

  private TextForm() {}

  /** Empty if any part was written by a build with other keys. */
  static Optional<String> render(Object form, Locale language, UnaryOperator<String> times) {
    if (!(form instanceof List<?> list) || list.isEmpty()) {
      return form instanceof String literal ? Optional.of(literal) : Optional.empty();
    }
    List<String> arguments = new ArrayList<>();
    for (Object argument : list.subList(1, list.size())) {
      Optional<String> rendered = render(argument, language, times);
      if (rendered.isEmpty()) {
        return rendered;
      }
      arguments.add(rendered.get());
    }
    Optional<String> first = arguments.stream().findFirst();
    String key = String.valueOf(list.getFirst());
    return switch (key) {
      case JOINED -> first.map(by -> String.join(by, arguments.subList(1, arguments.size())));
      case SENTENCES -> arguments.stream().reduce((said, next) -> ended(said, language) + next);
      case UNKEYED, TIME -> first.map(times);
      case TRANSLATED ->
          Bundles.isJapanese(language)
              ? arguments.stream()
                  .skip(1)
                  .filter(japanese -> !japanese.isEmpty())
                  .findFirst()
                  .or(() -> first)
              : first;
      default -> Bundles.fill(StoredKeys.key(key), arguments, language);
    };
  }

  private static String ended(String sentence, Locale language) {
    if (!Bundles.isJapanese(language)) {
      return sentence + "; ";
    }
    return sentence.endsWith("。") || sentence.endsWith("？") ? sentence : sentence + "。";
  }

  static Optional<String> english(Object form) {
    return render(form, Locale.ENGLISH, UnaryOperator.identity());
  }

  static Optional<Object> argumentOf(Object form, String key, int index) {
    if (!(form instanceof List<?> list)) {
      return Optional.empty();
    }
    return list.indexOf(key) == 0 && index + 1 < list.size()
        ? Optional.of(list.get(index + 1))
        : list.stream().flatMap(inner -> argumentOf(inner, key, index).stream()).findFirst();
  }

  static Object edit(Object form, Text.Editor editor) {
    if (!(form instanceof List<?> list)
        || list.size() < 2
        || List.of(UNKEYED, TIME, TRANSLATED).contains(list.getFirst())) {
      return form;
    }
    int first = JOINED.equals(list.getFirst()) ? 2 : 1;
    String key = StoredKeys.key(String.valueOf(list.get(first - 1)));
    List<Object> edited = new ArrayList<>(list);
    for (int at = first; at < list.size(); at++) {
      edited.set(at, editor.edit(key, at - first, Text.read(list.get(at))).form());
    }
    return List.copyOf(edited);
  }

  /** Changes the literal arguments, at any depth. */
  static Object rewrite(Object form, UnaryOperator<String> change) {
    if (!(form instanceof List<?> list)) {
      return change.apply(form.toString());
    }
    List<Object> rewritten = new ArrayList<>(list);
    for (int at = list.indexOf(JOINED) == 0 ? 2 : 1; at < list.size(); at++) {
      rewritten.set(at, rewrite(list.get(at), change));
    }
    return List.copyOf(rewritten);
  }

  /** Changes the innermost first. */
  static Object replace(Object form, UnaryOperator<Object> change) {
    return change.apply(
        form instanceof List<?> list
            ? list.stream().map(inner -> replace(inner, change)).toList()
            : form);
  }

  /** Later arguments get the room that earlier ones leave; joined parts without room go. */
  static Object cut(Object form, int most) {
    if (!(form instanceof List<?> list) || list.isEmpty()) {
      return ShortText.of(form.toString(), Math.max(1, most));
    }
    List<Object> kept = new ArrayList<>(List.of(list.getFirst()));
    int room = most;
    for (Object argument : list.subList(1, list.size())) {
      Object shorter = TIME.equals(list.getFirst()) ? argument : cut(argument, room);
      kept.add(shorter);
      room -= english(shorter).orElseGet(shorter::toString).length();
      if (room <= 0 && JOINED.equals(list.getFirst()) && kept.size() > 2) {
        break;
      }
    }
    return List.copyOf(kept);
  }
}
