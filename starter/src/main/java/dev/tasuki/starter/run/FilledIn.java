package dev.tasuki.starter.run;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.runbook.input.ChangedInputs;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Prepares the values that a user enters for a held step for signing. */
public final class FilledIn {

  private static final int LONGEST = 16_384;

  private FilledIn() {}

  /** Other inputs as values of their types; whether they fit is the run's to say. */
  public static SortedMap<String, Object> of(
      CommandRequest request, Catalogue catalogue, Supplier<RunView> run) {
    int length = Json.write(request.fields()).length();
    if (length > LONGEST) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("form.too-large", length, LONGEST));
    }
    if (request.wayOn() != WayOn.RETRY || request.fields().isEmpty()) {
      return request.fields();
    }
    return run.get().open().held().stream()
        .filter(held -> held.path().equals(request.step()))
        .findFirst()
        .map(held ->
            new ChangedInputs(catalogue).typed(held.action(), held.input(), request.fields()))
        .orElse(request.fields());
  }
}
