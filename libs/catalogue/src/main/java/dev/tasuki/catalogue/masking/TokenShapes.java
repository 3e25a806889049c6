package dev.tasuki.catalogue.masking;

import dev.tasuki.values.message.ResourceText;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds private keys, and the tokens whose issuers gave them a shape of their own. */
public final class TokenShapes {
  /** Also matches a key whose end is cut off. */
  static final Pattern PRIVATE_KEY =
      Pattern.compile(
          "(?s)-----BEGIN [A-Z0-9 ]{0,30}PRIVATE KEY(?: BLOCK)?-----(?<secret>.*?(?:-----END [A-Z0-9 ]{0,40}-----|\\z))");

  static final Pattern TOKEN =
      Pattern.compile(
          ResourceText.of(TokenShapes.class, "token-shapes.txt")
              .lines()
              .filter(line -> !line.isBlank() && !line.startsWith("#"))
              .map(line -> line.substring(line.lastIndexOf(' ') + 1))
              .collect(Collectors.joining("|", "(?<![A-Za-z0-9])(?=\\S{14})(?<secret>", ")")));

  private TokenShapes() {}

  public static void find(SecretSpans spans) {
    spans.addAll(PRIVATE_KEY);
    spans.addAll(TOKEN);
  }
}
