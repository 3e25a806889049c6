package dev.tasuki.diagnosis.errors;

import dev.tasuki.values.message.ResourceText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the row that a line of a log belongs to. Immutable. */
public final class ErrorTable {
  /** The names of the shipped files. */
  static final List<String> SHIPPED =
      List.of(
          "aws",
          "envoy",
          "errno",
          "go",
          "grpc",
          "haproxy",
          "jvm",
          "kafka",
          "mongodb",
          "mysql",
          "nginx",
          "node",
          "opensearch",
          "pools",
          "postgresql",
          "python",
          "rabbitmq",
          "redis",
          "routine",
          "tls");

  private static final Pattern DEADLY = Pattern.compile("\\b(fatal|panic)\\b");
  private static final Comparator<ErrorPhrase> BY_WEIGHT =
      Comparator.comparing((ErrorPhrase phrase) ->
              !phrase.row().symptom() && phrase.row().fault() != AtFault.NETWORK)
          .thenComparingInt(ErrorPhrase::length)
          .thenComparing(phrase -> phrase.row().id());

  /** A line is compared only with the phrases whose keyword it has. */
  private final Map<String, List<ErrorPhrase>> byKeyword;

  private final List<ErrorPhrase> own;

  private ErrorTable(Map<String, List<ErrorPhrase>> byKeyword, List<ErrorPhrase> own) {
    this.byKeyword = byKeyword;
    this.own = own;
  }

  private static final class Shipped {
    static final ErrorTable TABLE =
        new ErrorTable(
            SHIPPED.stream()
                .flatMap(name ->
                    ErrorFile.phrases(name, ResourceText.of(ErrorTable.class, name + ".yaml"))
                        .stream())
                .collect(Collectors.groupingBy(ErrorPhrase::keyword)),
            List.of());
  }

  public static ErrorTable shipped() {
    return Shipped.TABLE;
  }

  /**
   * With the rows of a team's file, which come before the shipped ones.
   *
   * @throws RunbookException {@code INPUT_INVALID}
   */
  public ErrorTable with(String name, String yaml) {
    return with(ErrorFile.phrases(name, yaml));
  }

  /** With phrases that a team has marked as normal. */
  public ErrorTable withNormal(List<String> phrases) {
    KnownError normal =
        new KnownError("own:normal", "", List.of(), AtFault.NORMAL, false, Text.EMPTY, "");
    return with(phrases.stream().map(written -> ErrorPhrase.of(written, normal)).toList());
  }

  private ErrorTable with(List<ErrorPhrase> more) {
    return new ErrorTable(byKeyword, Stream.concat(own.stream(), more.stream()).toList());
  }

  /** Of several rows, one that names a cause wins, and then the one with the longest phrase. */
  public Optional<KnownError> find(String line) {
    String lowerCase = line.toLowerCase(Locale.ROOT);
    List<ErrorPhrase> matching = own.stream().filter(phrase -> phrase.isIn(lowerCase)).toList();
    if (matching.isEmpty()) {
      matching = shippedIn(lowerCase);
    }
    for (ErrorPhrase phrase : matching) {
      if (isRoutine(phrase.row()) && !DEADLY.matcher(lowerCase).find()) {
        return Optional.of(phrase.row());
      }
    }
    return matching.stream()
        .filter(phrase -> !isRoutine(phrase.row()))
        .max(BY_WEIGHT)
        .map(ErrorPhrase::row);
  }

  /** A failure to send telemetry is harmless, whichever error caused it. */
  private static boolean isRoutine(KnownError row) {
    return row.fault() == AtFault.NORMAL && row.id().startsWith("routine:");
  }

  private List<ErrorPhrase> shippedIn(String lowerCase) {
    List<ErrorPhrase> matching = new ArrayList<>();
    for (String word : words(lowerCase)) {
      for (ErrorPhrase phrase : byKeyword.getOrDefault(word, List.of())) {
        if (phrase.isIn(lowerCase)) {
          matching.add(phrase);
        }
      }
    }
    return matching;
  }

  /** With the empty word, for the phrases that have no keyword. */
  private static Set<String> words(String lowerCase) {
    Set<String> words = new LinkedHashSet<>(List.of(""));
    int start = 0;
    for (int at = 0; at <= lowerCase.length(); at++) {
      if (at == lowerCase.length() || !ErrorPhrase.isOfAWord(lowerCase.charAt(at))) {
        if (at > start) {
          words.add(lowerCase.substring(start, at));
        }
        start = at + 1;
      }
    }
    return words;
  }

  /** Whether a database or a broker of the shipped rows usually listens there. */
  public boolean isPortOfAServer(int port) {
    return byKeyword.values().stream()
        .flatMap(List::stream)
        .anyMatch(phrase -> phrase.row().ports().contains(port));
  }
}
