package dev.tasuki.activities.script.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.activities.script.secret.SecretMask;
import dev.tasuki.catalogue.answer.CredentialMasking;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.script.DeclaredOutput;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ListWithNulls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code $TASUKI_OUTPUT}, which has lines {@code name=value}, and values of several lines
 * between {@code name<<END} and {@code END}. The last value of a name counts.
 */
public final class OutputFile {
  public static final int LARGEST_BYTES = 32 * 1024;

  private static final int MOST_NAMES = 100;
  private static final int LONGEST_QUOTE = 60;
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?<name>[A-Za-z_][\\w-]{0,127})(?:=(?<value>.*)|<<(?<end>.+))", Pattern.DOTALL);

  private final Map<String, DeclaredOutput> declared;
  private final SortedMap<String, String> texts = new TreeMap<>();
  private final List<String> possibleSecrets = new ArrayList<>();
  private final List<Text> problems = new ArrayList<>();

  OutputFile(byte[] content, Map<String, DeclaredOutput> declared) {
    this(content, declared, LARGEST_BYTES);
  }

  OutputFile(byte[] content, Map<String, DeclaredOutput> declared, int largestBytes) {
    this.declared = declared;
    if (content.length > largestBytes) {
      problems.add(Text.of("script-output.too-large", largestBytes / 1024));
      return;
    }
    String text = new String(content, UTF_8);
    // A place may have replaced invalid bytes already.
    if (text.contains("\0") || text.contains("\uFFFD")) {
      problems.add(Text.of("script-output.not-text"));
    }
    parse(List.of(text.split("\n", -1)));
    if (declared.isEmpty() && texts.size() > MOST_NAMES) {
      problems.add(Text.of("script-output.too-many", texts.size(), MOST_NAMES));
    }
  }

  static boolean hasSecrets(Map<String, DeclaredOutput> declared) {
    return declared.values().stream().anyMatch(OutputFile::isSecret);
  }

  /** The secret outputs, and whatever may be one that the script has misnamed or miswritten. */
  List<String> possibleSecrets() {
    return hasSecrets(declared) ? possibleSecrets : List.of();
  }

  /** The secret outputs that the script has written. */
  List<String> secrets() {
    return texts.entrySet().stream()
        .filter(it -> declared.containsKey(it.getKey()) && isSecret(declared.get(it.getKey())))
        .map(Map.Entry::getValue)
        .filter(text -> !text.isBlank())
        .toList();
  }

  boolean isAsDeclared() {
    try {
      var _ = values(new SecretMask(List.of()), _ -> "");
      return true;
    } catch (RunbookException _) {
      // The caller gets the reason when it asks for the values.
      return false;
    }
  }

  /** Empty if the output is missing, or the file is malformed. */
  Optional<String> text(String name) {
    return Optional.ofNullable(texts.get(name)).filter(_ -> problems.isEmpty());
  }

  /** All outputs as they are written, and not masked. It throws if the file is malformed. */
  SortedMap<String, String> texts() {
    if (!problems.isEmpty()) {
      throw invalid(problems.getFirst());
    }
    return texts;
  }

  /** The file outputs that the script has written. */
  List<ReturnedFile> files() {
    List<ReturnedFile> files = new ArrayList<>();
    texts.forEach((name, path) -> {
      DeclaredOutput output = declared.get(name);
      if (output != null && isFile(output)) {
        files.add(new ReturnedFile(name, path, output.type() == DeclaredOutput.Type.SECRET_FILE));
      }
    });
    return files;
  }

  /**
   * The declared outputs with their types, or else all outputs as strings. It leaves files to the
   * caller, who has the {@link #files}.
   *
   * @param handOn stores a secret, and returns its reference
   */
  SortedMap<String, Object> values(SecretMask mask, Function<String, String> handOn) {
    SortedMap<String, String> written = texts();
    SortedMap<String, Object> values = new TreeMap<>();
    if (declared.isEmpty()) {
      written.forEach((name, text) -> values.put(hidden(name, mask), hidden(text, mask)));
    }
    declared.forEach((name, output) -> {
      String text = written.get(name);
      if (text != null && !isFile(output)) {
        values.put(
            name,
            isSecret(output) ? reference(name, text, handOn) : typed(name, text, output, mask));
      } else if (text == null && !output.optional()) {
        throw invalid(Text.of("script-output.missing", name));
      }
    });
    return values;
  }

  /** A problem names only the number of its line, because the line may be a part of a secret. */
  private void parse(List<String> lines) {
    int at = 0;
    while (at < lines.size()) {
      String line = withoutReturn(lines.get(at++));
      Matcher entry = ENTRY.matcher(line);
      if (line.isBlank()) {
        continue;
      }
      if (!entry.matches()) {
        problems.add(Text.of("script-output.malformed", at));
        possibleSecrets.add(line);
        possibleSecrets.add(line.replaceFirst("^[^=:]*[=:]", ""));
      } else if (entry.group("end") == null) {
        put(entry.group("name"), entry.group("value"));
      } else {
        int first = at;
        while (at < lines.size() && !withoutReturn(lines.get(at)).equals(entry.group("end"))) {
          at++;
        }
        if (at == lines.size()) {
          problems.add(Text.of("script-output.unterminated", first));
          lines
              .subList(first, at)
              .forEach(rest ->
                  possibleSecrets.add(
                      rest.replaceFirst("^[\\w-]+=", "").replace(entry.group("end"), "")));
        }
        put(entry.group("name"), withoutReturn(String.join("\n", lines.subList(first, at++))));
      }
    }
    if (declared.entrySet().stream()
        .anyMatch(one ->
            isSecret(one.getValue())
                && !one.getValue().optional()
                && !texts.containsKey(one.getKey()))) {
      possibleSecrets.addAll(texts.values());
    }
  }

  private void put(String name, String text) {
    texts.put(name, text);
    DeclaredOutput output = declared.get(name);
    if (output != null && isSecret(output)) {
      possibleSecrets.add(text);
    }
  }

  private static String reference(String name, String text, Function<String, String> handOn) {
    if (text.isBlank()) {
      throw invalid(Text.of("script-output.empty-secret", name));
    }
    return handOn.apply(text);
  }

  private static Object typed(String name, String text, DeclaredOutput output, SecretMask mask) {
    // A private key is recognised only while its lines are together, and JSON must stay valid.
    Optional<Object> value =
        output.type() == DeclaredOutput.Type.JSON
            ? output.read(text).map(json -> hiddenInJson("", json, mask))
            : output.read(hidden(text, mask));
    if (value.isEmpty()) {
      String quote =
          ShortText.of(hidden(OutputLine.printable(text.replace('\n', ' ')), mask), LONGEST_QUOTE);
      throw invalid(Text.of("script-output.wrong-type", name, quote, output.type().word()));
    }
    return value.get();
  }

  private static Object hiddenInJson(String key, Object value, SecretMask mask) {
    return switch (value) {
      case String text ->
          CredentialMasking.hides(key, TextNode.valueOf(text))
              ? CredentialMasking.MARK
              : hidden(text, mask);
      case List<?> items -> ListWithNulls.each(items, item -> hiddenInJson(key, item, mask));
      case Map<?, ?> fields -> {
        SortedMap<String, @Nullable Object> copy = new TreeMap<>();
        fields.forEach((name, field) ->
            copy.put(
                hidden(name.toString(), mask),
                field == null ? null : hiddenInJson(name.toString(), field, mask)));
        yield copy;
      }
      case Object other ->
          mask.over(other.toString()).equals(Masks.MARK) ? CredentialMasking.MARK : other;
    };
  }

  /** Later steps refuse to send this mark, so a masked value never replaces a real one. */
  static String hidden(String text, SecretMask mask) {
    String rest = mask.over(text, CredentialMasking.MARK);
    return Masks.overField(rest).equals(rest)
        ? rest
        : Masks.over(rest, _ -> CredentialMasking.MARK);
  }

  private static boolean isFile(DeclaredOutput output) {
    return output.type().isFile();
  }

  private static boolean isSecret(DeclaredOutput output) {
    return output.type() == DeclaredOutput.Type.SECRET;
  }

  private static String withoutReturn(String line) {
    return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
  }

  static RunbookException invalid(Text problem) {
    return new RunbookException(
        RunbookError.TARGET_INVALID, Text.of("script-output.invalid", problem));
  }
}
