package dev.tasuki.activities.script.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.outbound.KnownSecrets;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.masking.SecretSpans;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.values.json.Json;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Masks known values in the forms in which scripts print them. Each line of a value is masked by
 * itself, so the number of lines in a text never changes.
 */
public final class SecretMask {
  /** A shorter piece of a value, such as a brace on a line of its own, is in any other text too. */
  private static final int SHORTEST_PIECE = 4;

  private static final int BASE64_PIECE = 12;
  private static final int LONGEST_IN_PIECES = 256;

  /** Where coreutils, OpenSSL and Ruby wrap Base64. */
  private static final List<Integer> WIDTHS = List.of(76, 64, 60);

  private static final Pattern PEM_BOUNDARY = Pattern.compile("-----(?:BEGIN|END) [A-Z0-9 ]+-----");
  private static final Pattern PERCENT = Pattern.compile("%\\p{XDigit}{2}");
  private static final Pattern NOT_ASCII = Pattern.compile("[^\\p{ASCII}]+");

  private final Set<String> forms = new HashSet<>();

  /** Each recognises a value of this length that is not known itself. */
  private final Map<Predicate<String>, Integer> unknown = new HashMap<>();

  public SecretMask(Collection<String> values) {
    for (String value : values) {
      add(value);
      credentialsIn(value).forEach(this::add);
    }
  }

  /** A mask for the values of both. */
  public SecretMask and(SecretMask other) {
    SecretMask both = new SecretMask(List.of());
    both.forms.addAll(other.forms);
    both.forms.addAll(forms);
    both.unknown.putAll(other.unknown);
    both.unknown.putAll(unknown);
    return both;
  }

  /** A mask that also has the texts of this length that pass the test. */
  SecretMask recognising(int length, Predicate<String> test) {
    SecretMask one = new SecretMask(List.of());
    one.unknown.put(test, length);
    return and(one);
  }

  /** The lines of a value and of the credentials in it, as they are. */
  static Stream<String> plainLines(String value) {
    return Stream.concat(Stream.of(value), credentialsIn(value).stream())
        .flatMap(String::lines)
        .map(String::strip)
        .filter(line -> line.length() >= SHORTEST_PIECE && !PEM_BOUNDARY.matcher(line).matches());
  }

  private List<String> recognisedIn(String text) {
    return unknown.entrySet().stream()
        .flatMap(it ->
            IntStream.rangeClosed(0, text.length() - it.getValue())
                .mapToObj(at -> text.substring(at, at + it.getValue()))
                .filter(it.getKey()))
        .distinct()
        .toList();
  }

  /** The length of the longest text that it looks for. */
  public int longest() {
    return Stream.concat(forms.stream().map(String::length), unknown.values().stream())
        .reduce(0, Math::max);
  }

  public boolean isIn(String text) {
    return forms.stream().anyMatch(text::contains) || !recognisedIn(text).isEmpty();
  }

  public String over(String text) {
    return over(text, Masks.MARK);
  }

  /** Replaces each value with the mark. Values that overlap become one mark. */
  public String over(String text, String mark) {
    SecretSpans spans = new SecretSpans(text);
    forms.forEach(spans::addExactly);
    recognisedIn(text).forEach(spans::addExactly);
    return spans.replaced(0, text.length(), _ -> mark);
  }

  private void add(String value) {
    if (value.isBlank()) {
      return;
    }
    int shortest =
        Math.min(
            SHORTEST_PIECE,
            value.lines().mapToInt(line -> line.strip().length()).max().orElseThrow());
    addLines(value, shortest);
    Stream.of(value, value.strip())
        .distinct()
        .flatMap(
            one -> Stream.of(KnownSecrets.spellings(one), quoted(one), inUrls(one), inBase64(one)))
        .flatMap(Function.identity())
        .forEach(form -> addLines(form, SHORTEST_PIECE));
  }

  /** The boundaries of a PEM block stay, since {@link Masks} finds other keys by them. */
  private void addLines(String form, int shortest) {
    form.lines()
        .flatMap(line -> Stream.of(line.strip(), OutputLine.printable(line).strip()))
        .filter(line -> line.length() >= shortest && !PEM_BOUNDARY.matcher(line).matches())
        .forEach(forms::add);
  }

  /** As the traces of bash and BusyBox, SQL, Python and an unquoted {@code echo} write it. */
  private static Stream<String> quoted(String value) {
    String json = Json.write(value);
    return Stream.of(
        value.replace("'", "'\\''"),
        value.replace("'", "'\"'\"'"),
        value.replace("'", "''"),
        value.replaceAll("[\"$`\\\\]", "\\\\$0"),
        value.replace("\\", "\\\\").replace("'", "\\'"),
        value.replaceAll("[^\\w\\n%+./:=@#~-]", "\\\\$0"),
        value.replaceAll("\\s+", " "),
        NOT_ASCII
            .matcher(json.substring(1, json.length() - 1))
            .replaceAll(found ->
                found
                    .group()
                    .chars()
                    .mapToObj("\\\\u%04x"::formatted)
                    .collect(Collectors.joining())),
        asBashEscapes(value),
        HexFormat.of().formatHex(value.getBytes(UTF_8)));
  }

  /** What bash traces between {@code $'} and {@code '} on a host without a UTF-8 locale. */
  private static String asBashEscapes(String value) {
    StringBuilder text = new StringBuilder();
    for (byte one : value.replaceAll("['\\\\]", "\\\\$0").replace("\t", "\\t").getBytes(UTF_8)) {
      text.append(one < 0 ? "\\" + Integer.toOctalString(one & 0xff) : Character.toString(one));
    }
    return text.toString();
  }

  /** Encoders differ in what they leave alone, and in the case of their digits. */
  private static Stream<String> inUrls(String value) {
    String strict =
        URLEncoder.encode(value, UTF_8).replace("+", "%20").replace("*", "%2A").replace("%7E", "~");
    String lenient =
        strict
            .replace("%2A", "*")
            .replace("%21", "!")
            .replace("%27", "'")
            .replace("%28", "(")
            .replace("%29", ")");
    return Stream.of(strict, lenient, strict.replace("%20", "+"), strict.replace("%2F", "/"))
        .flatMap(form ->
            Stream.of(
                form,
                PERCENT.matcher(form).replaceAll(found -> found.group().toLowerCase(Locale.ROOT))));
  }

  private static Stream<String> inBase64(String value) {
    List<String> all = new ArrayList<>();
    for (int width : WIDTHS) {
      Base64.Encoder wrapping = Base64.getMimeEncoder(width, new byte[] {'\n'});
      all.add(wrapping.encodeToString(value.getBytes(UTF_8)));
      all.add(wrapping.encodeToString((value + "\n").getBytes(UTF_8)));
    }
    // Within a longer text, such as user:password, a value has one of three alignments.
    for (int shift = 0; shift < 3; shift++) {
      byte[] bytes = (" ".repeat(shift) + value).getBytes(UTF_8);
      String inner =
          Base64.getEncoder()
              .encodeToString(bytes)
              .substring(Math.ceilDiv(shift * 4, 3), bytes.length * 4 / 3);
      all.add(inner);
      // There it can also be wrapped anywhere, so its pieces count too.
      int last = Math.min(inner.length(), LONGEST_IN_PIECES) - BASE64_PIECE;
      IntStream.rangeClosed(0, last).forEach(at -> all.add(inner.substring(at, at + BASE64_PIECE)));
    }
    return all.stream().flatMap(form -> Stream.of(form, form.replace('+', '-').replace('/', '_')));
  }

  /** A script may take the password out of a JSON document or a connection URL. */
  private static List<String> credentialsIn(String value) {
    List<String> found = new ArrayList<>();
    var _ =
        Masks.over(
            value,
            credential -> {
              found.add(credential);
              return Masks.MARK;
            });
    return found;
  }
}
