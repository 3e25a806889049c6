package dev.tasuki.runbook.parse;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Set;
import java.util.regex.Pattern;

/** Naming rules: {@code camelCase} for names in expressions, {@code kebab-case} for files. */
public final class NameRules {
  private static final Pattern CAMEL = Pattern.compile("[a-z][A-Za-z0-9]{0,62}");
  private static final Pattern KEBAB = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");
  private static final int LONGEST_ID = 63;

  /** CEL's own words, and the variables of expressions. */
  private static final Set<String> RESERVED =
      Set.of(
          "as",
          "break",
          "const",
          "continue",
          "else",
          "false",
          "for",
          "function",
          "if",
          "import",
          "in",
          "let",
          "loop",
          "null",
          "package",
          "return",
          "true",
          "var",
          "void",
          "while",
          "params",
          "steps",
          "state",
          "vars",
          "run",
          "target",
          "alert",
          "result",
          "input",
          "now");

  private NameRules() {}

  /** Whether the name may be used in expressions; a problem if not. */
  public static boolean checkName(Scalar name, Text what, Problems problems) {
    if (RESERVED.contains(name.text())) {
      problems.error(
          RunbookError.NAME_INVALID,
          name.place(),
          Text.of("name.reserved", what, name.text()),
          Text.of("name.choose-another"));
      return false;
    }
    if (!CAMEL.matcher(name.text()).matches()) {
      problems.error(
          RunbookError.NAME_INVALID,
          name.place(),
          Text.of("name.not-camel-case", what, name.text()),
          Text.of("write.quoted", camel(name.text())));
      return false;
    }
    return true;
  }

  private static String camel(String text) {
    StringBuilder name = new StringBuilder();
    boolean upper = false;
    for (int i = 0; i < text.length() && name.length() < 63; i++) {
      char c = text.charAt(i);
      boolean fits = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
      if (!fits || (name.isEmpty() && c <= '9')) {
        upper = !name.isEmpty();
      } else {
        char letter = upper ? Character.toUpperCase(c) : c;
        name.append(name.isEmpty() ? Character.toLowerCase(letter) : letter);
        upper = false;
      }
    }
    return name.isEmpty() ? "name" : name.toString();
  }

  /** A problem if it is not written as the ids of files are. */
  public static void checkId(Scalar id, Text what, Problems problems) {
    if (!KEBAB.matcher(id.text()).matches() || id.text().length() > LONGEST_ID) {
      problems.error(
          RunbookError.NAME_INVALID,
          id.place(),
          Text.of("name.not-kebab-case", what, id.text()),
          Text.of("name.not-kebab-case.hint"));
    }
  }
}
