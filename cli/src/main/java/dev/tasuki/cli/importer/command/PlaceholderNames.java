package dev.tasuki.cli.importer.command;

import dev.tasuki.catalogue.kubernetes.ReviewedKind;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a vague placeholder such as {@code <name>} from its position in the command, so that a
 * stack and its change set do not share a parameter.
 */
final class PlaceholderNames {
  private static final Pattern VAGUE =
      Pattern.compile(
          "(?i)-*(?:(?:your|the|resource)[-_\\s]?)?"
              + "(?:names?|ids?|identifier|arn|value|key|url|path|file|number|n|x+|名前|名称|名|値|識別子)");

  /** Of a placeholder: it gives an example or says where to find the value, and names nothing. */
  private static final Pattern ADVICE =
      Pattern.compile(
          "(?i)(?<![a-z])(?:e\\.g|example|replace|paste|insert|fill|change_?me|todo|here|above|previous|output)(?![a-z])"
              + "|例|上記|ここに|出力|結果|控えた|取得した|確認した");

  private static final Pattern ASSIGNS = Pattern.compile("(\\w+)=");

  private PlaceholderNames() {}

  /**
   * The placeholder itself, if that says enough.
   *
   * @param words of the command before it
   * @param begun the beginning of the word that it is in
   */
  static String of(String placeholder, List<String> words, String begun) {
    boolean vague = VAGUE.matcher(placeholder).matches();
    Matcher variable = ASSIGNS.matcher(begun);
    if (variable.matches()
        && words.stream().allMatch(word -> word.equals("export") || word.matches("\\w+=.*"))
        && (vague || ADVICE.matcher(placeholder).find())) {
      return variable.group(1);
    }
    if (!vague || words.isEmpty()) {
      return placeholder;
    }
    boolean kubectl = words.getFirst().matches("kubectl|oc");
    String before = begun.isEmpty() ? words.getLast() : begun;
    String thing;
    if (kubectl && before.matches("-n|--namespace=?")) {
      return "namespace";
    } else if (kubectl && !before.startsWith("-") && !before.endsWith("=")) {
      thing = kindIn(begun.endsWith("/") ? List.of(begun.replace("/", "")) : words).orElse(before);
    } else {
      thing = before.replaceFirst("=$", "").replaceFirst("(?s).*[,=/\\s{]", "");
      if (thing.startsWith("--") && !VAGUE.matcher(thing).matches()) {
        return thing;
      }
      thing = thing.isEmpty() || VAGUE.matcher(thing).matches() ? subject(words) : thing;
    }
    return thing + " " + placeholder;
  }

  private static Optional<String> kindIn(List<String> words) {
    if (words.stream().anyMatch(word -> word.matches("drain|cordon|uncordon"))) {
      return Optional.of("node");
    }
    return words.stream()
        .flatMap(word -> KubectlObject.find(word).map(ReviewedKind::kind).stream())
        .findFirst()
        .or(
            () ->
                words.stream().filter(word -> word.matches("logs|exec")).map(_ -> "pod").findAny());
  }

  /** {@code cluster} of {@code aws eks describe-cluster}; of another program, its first words. */
  private static String subject(List<String> words) {
    return words.stream()
        .filter(word -> words.getFirst().equals("aws") && word.matches("[a-z]+(-[a-z]+)+"))
        .map(operation -> operation.substring(operation.indexOf('-') + 1))
        .findFirst()
        .orElseGet(() -> String.join(" ", words.subList(0, Math.min(2, words.size()))));
  }
}
