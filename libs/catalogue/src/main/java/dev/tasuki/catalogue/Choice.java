package dev.tasuki.catalogue;

import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import java.util.List;
import java.util.Optional;

/**
 * The result of selecting a contract variant by a call's constant inputs: its facts, or an input
 * error.
 */
public sealed interface Choice permits ContractFacts, Choice.Missing, Choice.Unknown {
  /**
   * A constant input that has to be there is left out.
   *
   * @param known its values
   */
  record Missing(String action, String input, List<String> known) implements Choice {
    public Missing {
      known = List.copyOf(known);
    }

    public String message() {
      return text().english();
    }

    public Optional<String> hint() {
      return hintText().map(Text::english);
    }

    public Text text() {
      return Text.of("action.input-missing", action, input);
    }

    public Optional<Text> hintText() {
      return known.isEmpty() || known.size() > 24
          ? Optional.empty()
          : Optional.of(Text.of("write.one-of", String.join(", ", known)));
    }
  }

  /**
   * A constant input has a value that the catalogue does not know, or does not know beside the
   * others.
   *
   * @param known the values that it may have
   * @param beside constant inputs that were already decided, such as {@code service=eks}; empty for
   *     none
   * @param otherwise what to do where the value is right all the same; empty for nothing
   * @param refusal why the catalogue leaves the value out on purpose
   */
  record Unknown(
      String action,
      String input,
      String value,
      List<String> known,
      String beside,
      Optional<String> otherwise,
      Optional<String> refusal)
      implements Choice {
    public Unknown {
      known = List.copyOf(known);
    }

    public String message() {
      return text().english();
    }

    public Optional<String> hint() {
      return hintText().map(Text::english);
    }

    public Text text() {
      if (refusal.isPresent()) {
        return Text.of("action.refuses", action, value, Text.ofContract(refusal.get()));
      }
      return beside.isEmpty()
          ? Text.of("action.variant-unknown", action, input, shortened(value))
          : Text.of("action.variant-unknown-with", action, beside, input, shortened(value));
    }

    /** The nearest value, else all of them if they are few. */
    public Optional<Text> hintText() {
      Optional<Text> near = NearestName.of(value, known).map(NearestName::proposal);
      Optional<Text> all =
          known.isEmpty() || known.size() > 40
              ? Optional.empty()
              : Optional.of(Text.of("write.one-of", String.join(", ", known)));
      Optional<Text> first = near.or(() -> all);
      if (otherwise.isEmpty()) {
        return first;
      }
      Text last = Text.ofContract(otherwise.get());
      return Optional.of(first.map(hint -> hint.then(last)).orElse(last));
    }

    private static String shortened(String text) {
      return ShortText.of(text, 80);
    }
  }
}
