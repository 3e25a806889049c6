package dev.tasuki.starter.oneoff;

import dev.tasuki.catalogue.masking.PlainSecrets;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.pasted.PastedCommands;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.regex.Pattern;

/** Refuses a proposal whose text must not be recorded. No refusal quotes that text. */
final class ProposedText {
  /** The id of an AWS access key, and a reference to a runner's secret, are no secrets. */
  private static final Pattern HARMLESS = Pattern.compile("A[KS]IA[A-Z0-9]{16}|secret:runner/.*");

  private ProposedText() {}

  /** Call it before anything else is done with the request, since other refusals quote it. */
  static void check(OneOffRequest request) {
    if (request.commands().isPresent() == request.steps().isPresent()) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("one-off.commands-or-steps"));
    }
    if (request.steps().isPresent() && request.runner().or(request::host).isPresent()) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("one-off.runner-with-steps"));
    }
    String text = request.commands().or(request::steps).orElseThrow();
    if (text.length() > PastedCommands.LONGEST) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG,
          Text.of("one-off.too-long", text.length(), PastedCommands.LONGEST));
    }
    Optional<String> credential =
        DraftText.credentials(text).stream()
            .filter(HARMLESS.asMatchPredicate().negate())
            .findFirst();
    if (credential.isPresent()) {
      long line =
          text.substring(0, Math.max(0, text.indexOf(credential.get())) + 1).lines().count();
      throw new RunbookException(RunbookError.PARAMETER_INVALID, Text.of("one-off.secret", line));
    }
    Optional<Text> plain = PlainSecrets.in(Json.tree(request));
    if (plain.isPresent()) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID, Text.of("one-off.plain-secret", plain.get()));
    }
  }
}
