package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.message.Text;

/** Says why an altered value is refused, and what to use instead. */
final class AlterationText {
  private AlterationText() {}

  static Text ofInput(String step, String input, Alteration alteration) {
    return Text.of("altered.input", step, input, cause(alteration), advice(alteration));
  }

  static Text ofLoop(String step, Alteration alteration) {
    return Text.of("altered.loop", step, cause(alteration), advice(alteration));
  }

  static Text ofProposal(String runbook, Alteration alteration) {
    return Text.of("altered.proposal", runbook, cause(alteration));
  }

  private static Text cause(Alteration alteration) {
    String step = alteration.step().orElse("");
    String field = Run.cut(alteration.field(), 100);
    if (alteration.isOfAlert()) {
      return Text.of("altered.alert", field);
    }
    return switch (alteration.kind()) {
      case WITHOUT_NULLS -> Text.of("altered.without-nulls", field);
      case ROUNDED -> Text.of("altered.rounded", field);
      case MASKED -> Text.of("altered.masked", field, step);
      case SHORTENED -> Text.of("altered.shortened", field, step);
      case RE_ENCODED -> Text.of("altered.re-encoded", field, step);
      case INCOMPLETE -> Text.of("altered.incomplete", field, step);
    };
  }

  private static Text advice(Alteration alteration) {
    if (alteration.isOfAlert()) {
      return Text.of("altered.use-start");
    }
    if (alteration.field().matches("stdout|stderr")) {
      return Text.of("altered.use-output");
    }
    return switch (alteration.kind()) {
      case MASKED -> Text.of("altered.use-reference");
      case SHORTENED, RE_ENCODED -> Text.of("altered.use-fields");
      case INCOMPLETE -> Text.of("altered.use-limit");
      case WITHOUT_NULLS -> Text.of("altered.use-whole-list");
      case ROUNDED -> Text.of("altered.use-whole-number");
    };
  }
}
