package dev.tasuki.catalogue.people;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;

/**
 * {@code phone.call}: the fallback where nobody acknowledges a page. A person is called twice
 * rather than never: a lost attempt is repeated.
 */
public final class CallPhone {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("phone.call", Input.class, Output.class)
          .summary("Calls a person and reads a message out.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .needsNoUndo("A call to people stays; it changes no system.")
          .integration("telephony: place calls")
          .manual("Call ${input.person}: ${input.message}")
          .build();

  private CallPhone() {}

  public record Input(
      @Describe(value = "A person of tasuki.yml.", example = "hanako")
          @Targets
          @Bounds(pattern = "[a-z0-9][-a-z0-9.]{0,62}")
          String person,
      @Describe(
              value = "What is read out.",
              example = "Incident 142: checkout fails for most users.")
          @Bounds(min = "1", max = "500")
          String message) {}

  public record Output(
      @Describe(value = "Somebody or something took the call.", example = "true") boolean answered,
      @Describe(value = "The person pressed the key that says so.", example = "true")
          boolean acknowledged) {}
}
